package io.slipway.master;

import io.slipway.master.view.Change;
import io.slipway.master.view.MasterView;
import java.util.LinkedHashMap;
import java.util.Map;

/** The subscribers of the operator API. Owned by the master's loop. */
final class Watchers {
    /** As in Mesos; a further one replaces the oldest. */
    private static final int MAX = 1000;

    /** Whether each has got the state, which waits for the log like any effect. */
    private final Map<Change.Listener, Boolean> all = new LinkedHashMap<>();

    void admit(Change.Listener listener) {
        if (all.size() == MAX) {
            Change.Listener oldest = all.keySet().iterator().next();
            all.remove(oldest);
            oldest.onClosed();
        }
        all.put(listener, false);
    }

    void start(Change.Listener listener, MasterView state) {
        if (all.replace(listener, true) != null && !listener.onChange(new Change.Subscribed(state))) {
            all.remove(listener);
        }
    }

    void tell(Change change) {
        all.entrySet().removeIf(one -> one.getValue() && !one.getKey().onChange(change));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void closeAll() {
        all.keySet().forEach(Change.Listener::onClosed);
        all.clear();
    }
}
