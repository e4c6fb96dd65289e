package io.slipway.http.paths;

import io.slipway.http.HttpRequest;
import java.time.Instant;

/** Whose definitions a caller may see. The front door attaches it to the requests of callers who may not see all. */
public interface Sight {
    /** Sees everything. */
    Sight ALL = new Sight() {
        @Override
        public boolean sees(String path) {
            return true;
        }

        @Override
        public boolean seesTask(String id) {
            return true;
        }
    };

    /** That of the caller of a request. */
    static Sight of(HttpRequest request) {
        return request.attached(Sight.class).orElse(ALL);
    }

    /** @param path of an app, pod or group; only its first segment counts */
    boolean sees(String path);

    /** Whether it sees the app, pod or job of a task. */
    boolean seesTask(String id);

    /** @param id such as {@code shop.report} */
    default boolean seesJob(String id) {
        return sees(id.replace('.', '/'));
    }

    /** Returns what it sees of the records from this time, which may be those of an earlier team of the same name. */
    default Sight at(Instant time) {
        return this;
    }

    /** Whether anything is hidden. */
    default boolean isLimited() {
        return !equals(ALL);
    }

    /** The reason for a 403. */
    static String hidden(String what) {
        return what + " is hidden, because this cluster does not show the definitions of other teams."
                + " It needs a role for their path, or viewer of /";
    }
}
