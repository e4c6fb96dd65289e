package io.slipway.installer.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Plans the steps from the current to the desired state. Pure. */
public final class Planner {
    /** The list of everything that was created on the host. */
    public static final String RECORD = "/var/lib/slipway/installed.json";

    private Planner() {}

    /**
     * The steps for one host in order. The first one updates the list of created items, so that nothing is created that
     * is not in the list.
     *
     * @param desired in order of their dependencies
     */
    public static List<Step> steps(String cluster, List<Item> desired, ObservedState observed) {
        List<Step> steps = new ArrayList<>();
        Item record = new Item.MadeList(RECORD, record(cluster, made(desired, observed)));
        add(steps, record, observed);
        desired.forEach(item -> add(steps, item, observed));
        return List.copyOf(steps);
    }

    /** Whether there is nothing to do. */
    public static boolean done(String cluster, List<Item> desired, ObservedState observed) {
        return steps(cluster, desired, observed).isEmpty();
    }

    private static void add(List<Step> steps, Item item, ObservedState observed) {
        String there = observed.of(item);
        if (!there.equals(item.fingerprint())) {
            steps.add(new Step(item, reason(item, there)));
        }
    }

    private static Reason reason(Item item, String there) {
        if (there.equals(Item.ABSENT)) {
            return Reason.missing();
        }
        return switch (item.kind()) {
            case FILE, RECORD ->
                Reason.different(
                        there.substring(there.lastIndexOf(' ') + 1)
                                        .equals(item.fingerprint()
                                                .substring(item.fingerprint().lastIndexOf(' ') + 1))
                                ? "different owner or mode: " + there.substring(0, there.lastIndexOf(' '))
                                : "different content");
            case SERVICE -> service(item, there);
            case LINK -> Reason.different("points to " + there);
            case FOLDER -> Reason.different("owner and mode are " + there);
            case ENGINE -> Reason.different(there.equals("stopped") ? "does not run" : "other settings");
            case ADDRESS -> Reason.different(there.equals("stopped") ? "does not run" : "other settings");
            case RESOLVER -> Reason.different("asks " + there);
            case RELEASE -> Reason.different(there.equals("unreadable") ? "only root can read it" : "incomplete");
            case USER -> Reason.different("belongs to someone else");
        };
    }

    /** @param there whether it is active, whether it is enabled, and the digest of its inputs */
    private static Reason service(Item item, String there) {
        String[] words = there.split(" ", 3);
        if (!words[0].equals("active")) {
            return new Reason(Reason.Kind.STOPPED, "is " + words[0]);
        }
        boolean current = words.length == 3 && item.fingerprint().endsWith(" " + words[2]);
        return current
                ? new Reason(Reason.Kind.NOT_ENABLED, "not enabled at boot")
                : new Reason(Reason.Kind.OUTDATED, "the configuration of " + item.name() + " has changed");
    }

    /** Engine and earlier users are not listed, because they stay. Resolver and address have their own removal. */
    private static Set<String> made(List<Item> desired, ObservedState observed) {
        Set<String> made = new TreeSet<>(observed.made());
        for (Item item : desired) {
            boolean foreign = item.kind() == Item.Kind.ENGINE
                    || item.kind() == Item.Kind.RESOLVER
                    || item.kind() == Item.Kind.ADDRESS
                    || (item.kind() == Item.Kind.USER && !observed.of(item).equals(Item.ABSENT));
            if (!foreign) {
                made.add(item.id());
            }
        }
        return made;
    }

    /** The list in a format that {@code sh} can read: one line for each item. */
    private static String record(String cluster, Set<String> made) {
        StringBuilder text = new StringBuilder("{\"cluster\": \"" + cluster + "\",\n\"made\": [");
        String comma = "\n";
        for (String id : made) {
            text.append(comma).append('"').append(id).append('"');
            comma = ",\n";
        }
        return text.append("\n]}\n").toString();
    }
}
