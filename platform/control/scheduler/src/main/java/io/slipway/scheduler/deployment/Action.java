package io.slipway.scheduler.deployment;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;

/**
 * One action of a deployment on one app.
 *
 * @param type what to do
 * @param app the app
 */
public record Action(@JsonProperty("action") ActionType type, PathId app) {}
