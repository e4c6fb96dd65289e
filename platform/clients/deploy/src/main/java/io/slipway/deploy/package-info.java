/** Deploys files and applies folders. Programs begin with {@link io.slipway.deploy.Deployer}. */
@NullMarked
package io.slipway.deploy;

import org.jspecify.annotations.NullMarked;
