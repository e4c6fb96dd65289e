/** What an instance of an app, a pod or a job runs, in one form for launch, placement and policies. */
@NullMarked
package io.slipway.marathonapi.template;

import org.jspecify.annotations.NullMarked;
