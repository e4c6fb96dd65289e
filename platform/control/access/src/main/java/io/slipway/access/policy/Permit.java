package io.slipway.access.policy;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.text.ShellQuote;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A power with its extent, written as {@code privileged} or {@code host-path=/srv/data}.
 *
 * @param value empty for all values
 */
public record Permit(Power power, String value) {
    /** The highest priority that a workload can have. */
    public static final int PRIORITY_MAX = 1000;

    private static final int VALUE_MAX = 1024;
    /** Gives different spellings of a value one form. */
    public Permit {
        value = switch (power) {
            case CAPABILITY ->
                value.toUpperCase(Locale.ROOT).replaceFirst("^(CAP_)+", "").replaceFirst("^ALL$", "");
            case HOST_PATH, HOST_PATH_RO, DEVICE -> value.isEmpty() ? "" : folder(value);
            case REGISTRY -> value.toLowerCase(Locale.ROOT).replaceFirst("/+$", "");
            case PREVIEW_SECRET -> value.replaceAll("^/+(?=.)|(?<=.)/+$", "");
            default -> value;
        };
    }

    /** With links on the way, {@code ..} can lead anywhere. */
    private static String folder(String path) {
        return leavesFolder(path) ? "/" : PathId.absolute(path).toString();
    }

    static boolean leavesFolder(String path) {
        return ("/" + path + "/").contains("/../");
    }

    /** A power with all its values. */
    public static Permit of(Power power) {
        return new Permit(power, "");
    }

    /** @throws IllegalArgumentException with a message for users */
    public static Permit parse(String text) {
        String[] parts = text.split("=", 2);
        Power power = Power.of(parts[0]);
        if (parts.length == 1) {
            return of(power);
        }
        if (power.example().isEmpty()) {
            throw new IllegalArgumentException("'" + text + "': " + power.word() + " takes no value");
        }
        String expected = problem(power, parts[1]);
        if (expected != null) {
            throw new IllegalArgumentException(
                    "'" + text + "': expected " + expected + ", as in " + power.word() + "=" + power.example());
        }
        return new Permit(power, parts[1]);
    }

    private static @Nullable String problem(Power power, String value) {
        if (value.isEmpty() || value.length() > VALUE_MAX) {
            return "a value of 1 to " + VALUE_MAX + " characters";
        }
        return switch (power) {
            case HOST_PATH, HOST_PATH_RO, DEVICE ->
                value.startsWith("/") && !leavesFolder(value) ? null : "an absolute path without '..'";
            case PRIORITY ->
                value.matches("[0-9]{1,4}") && Integer.parseInt(value) <= PRIORITY_MAX ? null : "0 to " + PRIORITY_MAX;
            case PROTECTED -> value.matches("[0-9]{1,2}|100") ? null : "a percentage from 0 to 100";
            case UNLIMITED -> value.matches("cpus|mem") ? null : "cpus or mem";
            case HOST_NAMESPACE ->
                value.matches("pid|ipc|uts|userns|cgroupns|network|container")
                        ? null
                        : "pid, ipc, uts, userns, cgroupns, network or container";
            case USER -> isRoot(value) ? "the power root, or another user" : null;
            case REGISTRY -> value.contains("://") || value.startsWith("/") ? "the beginning of an image's name" : null;
            default -> null;
        };
    }

    static boolean isRoot(String user) {
        return user.strip().matches("root|\\+?0+");
    }

    /**
     * Whether all of {@code other} is part of this one. A writable folder does not cover those in it: one task could
     * replace them by links while the engine mounts them for another.
     */
    boolean covers(Permit other) {
        if (power == Power.HOST_PATH) {
            return other.isHostPath() && (value.isEmpty() || value.equals("/") || value.equals(other.value));
        }
        return power == other.power && includes(other.value);
    }

    /** Whether they have something in common. A folder has with the folders above it, whatever the mode. */
    boolean overlaps(Permit other) {
        return (power == other.power || (isHostPath() && other.isHostPath()))
                && (includes(other.value) || other.includes(value));
    }

    private boolean isHostPath() {
        return power == Power.HOST_PATH || power == Power.HOST_PATH_RO;
    }

    private boolean includes(String other) {
        if (value.isEmpty() || value.equals(other)) {
            return true;
        }
        return switch (power) {
            case HOST_PATH, HOST_PATH_RO, DEVICE, REGISTRY -> value.equals("/") || other.startsWith(value + "/");
            case PREVIEW_SECRET -> other.startsWith(value + "/") && !leavesFolder(other);
            case PARAMETER -> other.startsWith(value + ":");
            case VOLUME, NETWORK -> value.endsWith("*") && other.startsWith(value.substring(0, value.length() - 1));
            case PRIORITY, PROTECTED -> !other.isEmpty() && Integer.parseInt(other) <= Integer.parseInt(value);
            default -> false;
        };
    }

    /** Completes "it wants". */
    public String wish() {
        return power.example().isEmpty() ? power.wish() : power.wish() + " " + (value.isEmpty() ? "ALL" : value);
    }

    /** As one word for a shell. Values come from definitions, and admins paste the commands that contain them. */
    String quoted() {
        return ShellQuote.ifNeeded(toString().replaceAll("\\p{Cntrl}", "?"));
    }

    @Override
    public String toString() {
        return value.isEmpty() ? power.word() : power.word() + "=" + value;
    }
}
