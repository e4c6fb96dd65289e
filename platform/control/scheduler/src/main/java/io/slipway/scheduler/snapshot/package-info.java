/** The state of the scheduler for readers: tasks and pods in the API's form, and why apps and deployments wait. */
@NullMarked
package io.slipway.scheduler.snapshot;

import org.jspecify.annotations.NullMarked;
