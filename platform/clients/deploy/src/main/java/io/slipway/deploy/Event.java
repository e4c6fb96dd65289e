package io.slipway.deploy;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.Locale;

/** What an operation reports while it runs. Later releases may add kinds, and change the wording. */
public interface Event {
    /** For people. It may have several lines, or none. */
    String text();

    /** The result of a release, of its dry run, or of planning a folder. */
    interface Result extends Event {
        /** As the commands print it with {@code --json}. */
        Json json();
    }

    /** Something that is done. */
    record Note(String text) implements Event {}

    /** A probable mistake. */
    record Warning(String message) implements Event {
        @Override
        public String text() {
            return "slipway: warning: " + message;
        }
    }

    /** What is being waited for. */
    record Waiting(String text) implements Event {}

    /** Where a port of a Compose application is published. */
    record Address(String text) implements Event {}

    /** A change in a release, with the time since its start. */
    record Progress(Duration elapsed, String message) implements Event {
        @Override
        public String text() {
            return String.format(Locale.ROOT, "%02d:%02d  %s", elapsed.toMinutes(), elapsed.toSecondsPart(), message);
        }
    }

    /** More about the last {@link Progress}. */
    record Detail(String message) implements Event {
        @Override
        public String text() {
            return "       " + message;
        }
    }

    /** Work on an object of a folder begins. */
    record Applying(FolderPlan.Action action, String kind, String id) implements Event {
        @Override
        public String text() {
            String verb = switch (action) {
                case CREATE -> "creating ";
                case UPDATE -> "changing ";
                case REMOVE -> "removing ";
                default -> "waiting for ";
            };
            return verb + kind + " " + id;
        }
    }
}
