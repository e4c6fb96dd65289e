/** What the workloads of a path may ask for: the powers, the rules about them, and their state in the log. */
@NullMarked
package io.slipway.access.policy;

import org.jspecify.annotations.NullMarked;
