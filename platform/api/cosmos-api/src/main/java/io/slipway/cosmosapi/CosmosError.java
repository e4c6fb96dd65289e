package io.slipway.cosmosapi;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * An error of the package API: {@code {"type", "message", "data"}}.
 *
 * @param type the error type, which clients check
 * @param status the HTTP status
 * @param message a description
 * @param data details; may have no fields
 */
public record CosmosError(String type, int status, String message, ObjectNode data) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** Copies the data. */
    public CosmosError {
        data = data.deepCopy();
    }

    /** The body of the response, without {@code data} if it is empty. */
    public ObjectNode toJson() {
        ObjectNode json = JSON.objectNode().put("type", type).put("message", message);
        if (!data.isEmpty()) {
            json.set("data", data.deepCopy());
        }
        return json;
    }

    /** An error with status 400 and no data. */
    public static CosmosError of(String type, String message) {
        return new CosmosError(type, 400, message, JSON.objectNode());
    }

    /** A copy with another field in its data. */
    public CosmosError with(String name, JsonNode value) {
        ObjectNode more = data.deepCopy();
        more.set(name, value);
        return new CosmosError(type, status, message, more);
    }

    /** A copy with another text in its data. */
    public CosmosError with(String name, String value) {
        return with(name, JSON.textNode(value));
    }

    /** A copy with another status. */
    public CosmosError withStatus(int other) {
        return new CosmosError(type, other, message, data);
    }

    /** Describes a JSON syntax error, with its position if the parser reports one. */
    public static String words(JsonProcessingException refusal) {
        JsonLocation place = refusal.getLocation(); // null if a limit of depth or length is exceeded
        return refusal.getOriginalMessage()
                + (place == null ? "" : " at line " + place.getLineNr() + ", column " + place.getColumnNr());
    }

    /** No repository has the package. */
    public static CosmosError packageNotFound(String name) {
        return of("PackageNotFound", "Package [" + name + "] not found").with("packageName", name);
    }

    /** The package does not have this version. */
    public static CosmosError versionNotFound(String name, String version) {
        return of("VersionNotFound", "Version [" + version + "] of package [" + name + "] not found")
                .with("packageName", name)
                .with("packageVersion", version);
    }

    /** The app id is already in use. */
    public static CosmosError alreadyInstalled() {
        return of("PackageAlreadyInstalled", "Package is already installed").withStatus(409);
    }

    /** The package is not installed. */
    public static CosmosError notInstalled(String name) {
        return of("PackageNotInstalled", "Package [" + name + "] is not installed")
                .with("packageName", name);
    }

    /** The package is not installed with this app id. */
    public static CosmosError notInstalled(String name, String appId) {
        return of(
                        "UninstallNonExistentAppForPackage",
                        "Package [" + name + "] with id [" + appId + "] is not installed")
                .with("packageName", name)
                .with("appId", appId);
    }

    /** The package is installed several times, and the request does not say which one. */
    public static CosmosError ambiguousAppId(String name, List<String> appIds) {
        CosmosError error = of(
                        "AmbiguousAppId",
                        "Multiple apps named [" + name + "] are installed: [" + String.join(", ", appIds) + "]")
                .with("packageName", name);
        return error.with("appIds", texts(appIds));
    }

    /** The options do not match the package's schema. */
    public static CosmosError schemaMismatch(List<ObjectNode> errors) {
        return of("JsonSchemaMismatch", "Options JSON failed validation")
                .with("errors", JSON.arrayNode().addAll(errors));
    }

    /** The request has options, but the package has none. */
    public static CosmosError optionsNotAllowed() {
        return of("OptionsNotAllowed", "No schema available to validate the provided options");
    }

    private static JsonNode texts(List<String> items) {
        var array = JSON.arrayNode();
        items.forEach(array::add);
        return array;
    }
}
