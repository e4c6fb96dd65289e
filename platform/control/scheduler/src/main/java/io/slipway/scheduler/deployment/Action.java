package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;

/**
 * One action of a deployment on one app.
 *
 * @param type what to do
 * @param app the app
 */
public record Action(ActionType type, PathId app) {}
