/**
 * Application code that must not be mistaken for a part of Spring.
 */
package org.springframework.samples;
