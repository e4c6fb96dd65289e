package io.slipway.http.paths;

import java.util.List;
import java.util.Set;

/**
 * The permission for a path.
 *
 * @param methods upper case; empty for all. GET includes HEAD
 * @param path segments between slashes; {@code *} matches one segment, {@code **} at the end any number
 * @param need the permission
 * @param what a description for the documentation
 */
public record ServedPath(Set<String> methods, String path, Need need, String what) {
    /** @throws IllegalArgumentException if the path is invalid */
    public ServedPath {
        methods = Set.copyOf(methods);
        int rest = path.indexOf("**");
        if (!path.startsWith("/") || (rest >= 0 && rest != path.length() - 2)) {
            throw new IllegalArgumentException("path '" + path + "': expected such as /v2/apps/**");
        }
    }

    boolean fits(String method, List<String> segments) {
        boolean served =
                methods.isEmpty() || methods.contains(method) || (method.equals("HEAD") && methods.contains("GET"));
        return served && covers(segments);
    }

    private boolean covers(List<String> segments) {
        List<String> own = PathSegments.of(path);
        boolean open = !own.isEmpty() && own.get(own.size() - 1).equals("**");
        int fixed = open ? own.size() - 1 : own.size();
        if (open ? segments.size() < fixed : segments.size() != fixed) {
            return false;
        }
        for (int i = 0; i < fixed; i++) {
            if (!own.get(i).equals("*") && !own.get(i).equals(segments.get(i))) {
                return false;
            }
        }
        return true;
    }
}
