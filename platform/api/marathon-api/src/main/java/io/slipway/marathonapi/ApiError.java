package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.codes.CodedFailure;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.codes.RefusedField;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A request that is refused: nothing was changed, and the response has this status and body. Thrown while a request is
 * read or decided; the API converts it to a response.
 */
public class ApiError extends RuntimeException implements CodedFailure {
    private static final long serialVersionUID = 1;

    private final int status;
    private final transient ObjectNode body;

    /** A response with only a message. */
    public ApiError(int status, String message) {
        this(status, message, JsonNodeFactory.instance.objectNode().put("message", message));
    }

    ApiError(int status, String message, ObjectNode body) {
        super(message);
        this.status = status;
        this.body = body;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public ErrorCode code() {
        return ErrorCode.of(status, body::has);
    }

    @Override
    public Optional<String> json() {
        return Optional.of(body().put("code", code().text()).toString());
    }

    /** The JSON body as Marathon has it, without the code. */
    public ObjectNode body() {
        return body.deepCopy();
    }

    /** 404: the app does not exist. */
    public static ApiError unknownApp(PathId app) {
        return new ApiError(404, "App '" + app + "' does not exist");
    }

    /** 404: the app has no such version. */
    public static ApiError unknownVersion(PathId app, Instant version) {
        return new ApiError(404, "App '" + app + "' does not exist in version " + Timestamps.format(version));
    }

    /** 404: the group does not exist. */
    public static ApiError unknownGroup(PathId group) {
        return new ApiError(404, "Group '" + group + "' does not exist");
    }

    /** 404: the group has no such version. */
    public static ApiError unknownGroupVersion(PathId group, Instant version) {
        return new ApiError(404, "Group '" + group + "' does not exist in version " + Timestamps.format(version));
    }

    /** 404: the task does not exist. */
    public static ApiError unknownTask(String task) {
        return new ApiError(404, "Task '" + task + "' does not exist");
    }

    /** 404: the deployment does not exist. */
    public static ApiError unknownDeployment(String id) {
        return new ApiError(404, "DeploymentPlan " + id + " does not exist");
    }

    /** 404: there is no such release, or it is not remembered any more. */
    public static ApiError unknownRelease(String id) {
        return new ApiError(404, "Release " + id + " does not exist, or ended long ago");
    }

    /** 404: the app is not in the launch queue. */
    public static ApiError notQueued(PathId app) {
        return new ApiError(404, "Application " + app + " not found in tasks queue.");
    }

    /** 409: an app with this id exists. */
    public static ApiError appExists(PathId app) {
        return new ApiError(409, "An app with id [" + app + "] already exists.");
    }

    /** 409: an app has the id of the new group. */
    public static ApiError appAtPath(PathId app) {
        return new ApiError(409, "An app with the path " + app + " already exists.");
    }

    /** 409: a group with this id exists. */
    public static ApiError groupExists(PathId group) {
        return new ApiError(409, "Group " + group + " is already created. Use PUT to change this group.");
    }

    /**
     * 409: other deployments change the same apps.
     *
     * @param deployments their ids; a request with {@code force=true} cancels them
     */
    public static ApiError locked(Collection<String> deployments) {
        String message = "App is locked by one or more deployments. Override with the option '?force=true'. "
                + "View details at '/v2/deployments/<DEPLOYMENT_ID>'.";
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("message", message);
        var list = body.putArray("deployments");
        deployments.forEach(id -> list.addObject().put("id", id));
        return new ApiError(409, message, body);
    }

    /**
     * 403: a policy refuses something. Marathon has no such error, so its body always has the code.
     *
     * @param refused may be empty, if no single field is the cause
     */
    public static ApiError refusedByPolicy(String message, List<RefusedField> refused) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("message", message);
        var list = body.put("code", ErrorCode.POLICY_REFUSED.text()).putArray("refused");
        refused.forEach(one -> list.add(JsonCodec.PLAIN.tree(one)));
        return new ApiError(403, message, body);
    }

    /** 403: the maximum number of deployments is running. */
    public static ApiError tooManyDeployments(int limit) {
        return new ApiError(
                403,
                "Max number (" + limit + ") of running deployments is achieved. Wait for existing deployments to "
                        + "complete or cancel one using force=true parameter.");
    }

    /** 400: the request contradicts itself. */
    public static ApiError badRequest(String message) {
        return new ApiError(400, message);
    }

    /** 422: the request is well-formed, but cannot be carried out. */
    public static ApiError unprocessable(String message) {
        return new ApiError(422, message);
    }
}
