package io.slipway.mesosapi;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ID token that the masters sign for a task. Like a {@link PullLogin} it is asked for as a secret below the
 * workload's path, so only who may deploy there gets it.
 *
 * @param path of the app, pod or job
 * @param seconds for how long each token is valid
 */
public record TaskIdentity(String path, String audience, int seconds) {

    /** Its file in the sandbox. */
    public static final String FILE = ".identity-token";

    /** The variable with the whole path of that file. */
    public static final String VARIABLE = "SLIPWAY_IDENTITY_FILE";

    private static final int SECONDS_MAX = 86_400;

    private static final Pattern SECRET =
            Pattern.compile("([a-z0-9][a-z0-9./-]*)/:identity/([1-9][0-9]{0,4})/((?:[0-9a-f]{2})++)");

    /** The path by which an agent asks for it. */
    public String secret() {
        return path.substring(1) + "/:identity/" + seconds + "/"
                + HexFormat.of().formatHex(audience.getBytes(StandardCharsets.UTF_8));
    }

    /** Empty for the path of any other secret. */
    public static Optional<TaskIdentity> of(String secret) {
        Matcher parts = SECRET.matcher(secret);
        return parts.matches() && !secret.matches(".*/\\.{0,2}/.*")
                ? Optional.of(new TaskIdentity(
                        "/" + parts.group(1),
                        new String(HexFormat.of().parseHex(parts.group(3)), StandardCharsets.UTF_8),
                        Math.min(SECONDS_MAX, Integer.parseInt(parts.group(2)))))
                : Optional.empty();
    }

    /** The one in the {@link #FILE} of a task. */
    public static Optional<TaskIdentity> of(TaskInfo task) {
        return Optional.ofNullable(task.command().secrets().files().get(FILE)).flatMap(TaskIdentity::of);
    }
}
