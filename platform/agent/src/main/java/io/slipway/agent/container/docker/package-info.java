/**
 * Containers that a Docker engine runs from images, or Podman through its compatible socket. The only user of
 * docker-java, and only of its transport: engines differ in the fields of their answers, and few of them are needed.
 */
@NullMarked
package io.slipway.agent.container.docker;

import org.jspecify.annotations.NullMarked;
