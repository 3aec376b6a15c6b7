/**
 * Reading and checking the properties, and what the environment says about a deployment.
 * Not part of the API.
 */
@NullMarked
package io.gossip.boot.properties;

import org.jspecify.annotations.NullMarked;
