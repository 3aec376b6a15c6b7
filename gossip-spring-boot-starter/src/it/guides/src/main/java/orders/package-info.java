/**
 * An application that consists of the code blocks of the documents, so that the build fails
 * if one of them does not work. Before the compilation, {@code prebuild.groovy} replaces
 * each comment of the form {@code // docs: words} by the block that contains these words.
 * Uses the starter, Spring MVC, Actuator, Spring Cloud's load balancer and two libraries
 * for locks.
 */
@NullMarked
package orders;

import org.jspecify.annotations.NullMarked;
