/** The pool's own HTTP API: its state, the limits of templates, logs of agents, and credentials for agents. */
@NullMarked
package io.slipway.universe.jenkins.http;

import org.jspecify.annotations.NullMarked;
