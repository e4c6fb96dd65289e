package io.slipway.simulation.log;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Observes all members and records the first violation of the rules: two leaders in one term, different committed
 * entries at the same index, a leader without acknowledged entries, and components with different states after the same
 * entries.
 */
public final class LogChecker {
    private final Map<Long, Integer> leaders = new HashMap<>();
    private final TreeMap<Long, Entry> committed = new TreeMap<>();
    private final TreeMap<Long, Entry> acknowledged = new TreeMap<>();
    private final Map<String, byte[]> states = new HashMap<>();
    private long newestTerm;
    private int newestLeader = -1;
    private int compared;
    private @Nullable String violation;

    void leads(int member, long term, long lastIndex) {
        Integer other = leaders.putIfAbsent(term, member);
        if (other != null && other != member) {
            violated("members " + other + " and " + member + " both lead in term " + term);
        }
        if (term > newestTerm) {
            newestTerm = term;
            newestLeader = member;
        }
        Entry acknowledgedEntry = acknowledgedBefore(term);
        if (acknowledgedEntry != null && acknowledgedEntry.index() > lastIndex) {
            violated("member " + member + " leads in term " + term + " with a log up to " + lastIndex
                    + "; it lacks the acknowledged " + acknowledgedEntry);
        }
    }

    /**
     * The last entry acknowledged in an earlier term, which every leader must have. A member whose votes arrive late
     * can lead in an old term: it may lack later entries, but cannot commit anything.
     */
    private @Nullable Entry acknowledgedBefore(long term) {
        for (Entry entry : acknowledged.descendingMap().values()) {
            if (entry.term() < term) {
                return entry;
            }
        }
        return null;
    }

    void commits(int member, Entry entry) {
        Entry other = committed.putIfAbsent(entry.index(), entry);
        if (other != null && !other.equals(entry)) {
            violated("member " + member + " committed " + entry + " where another committed " + other);
        }
        Entry acknowledgedEntry = acknowledged.get(entry.index());
        if (acknowledgedEntry != null && !acknowledgedEntry.equals(entry)) {
            violated(acknowledgedEntry + " was acknowledged, but member " + member + " has " + entry + " at this"
                    + " index");
        }
    }

    void acknowledges(Entry entry) {
        acknowledged.put(entry.index(), entry);
    }

    /** @param last the component's last entry in the state */
    void hasState(int member, String channel, Entry last, byte[] state) {
        byte[] other = states.putIfAbsent(channel + " " + last.index() + " " + last.term(), state);
        compared += other != null ? 1 : 0;
        if (other != null && !Arrays.equals(other, state)) {
            violated("after " + last + " the state of member " + member + " is\n" + text(state)
                    + "\nand that of another\n" + text(other));
        }
    }

    /** Recorded instead of thrown, because callers may catch exceptions. */
    private void violated(String what) {
        violation = violation == null ? what : violation;
    }

    /** The first violation, or null. */
    public @Nullable String violation() {
        return violation;
    }

    private static String text(byte[] state) {
        return new String(state, StandardCharsets.UTF_8);
    }

    /** The last term with a leader. */
    public long newestTerm() {
        return newestTerm;
    }

    /** The leader of that term; -1 if there was none. */
    public int newestLeader() {
        return newestLeader;
    }

    /** The number of acknowledged appends. */
    public int acknowledged() {
        return acknowledged.size();
    }

    /** The number of compared states. */
    public int compared() {
        return compared;
    }

    /** The number of terms with a leader. */
    public int terms() {
        return leaders.size();
    }
}
