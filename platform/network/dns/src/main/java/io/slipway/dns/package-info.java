/** The names of tasks and nodes below {@code mesos}, as Mesos-DNS has them. */
@NullMarked
package io.slipway.dns;

import org.jspecify.annotations.NullMarked;
