/** Mesos v1 messages over HTTP. Other modules see only JSON; this one converts it to and from protobuf. */
@NullMarked
package io.slipway.mesoswire;

import org.jspecify.annotations.NullMarked;
