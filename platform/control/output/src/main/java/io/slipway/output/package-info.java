/** The output of tasks and processes in the forms of Mesos and DC/OS, made from what agents serve. */
@org.jspecify.annotations.NullMarked
package io.slipway.output;
