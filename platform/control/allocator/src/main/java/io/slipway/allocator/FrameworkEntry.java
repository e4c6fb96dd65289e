package io.slipway.allocator;

import java.util.Set;
import java.util.TreeSet;

/** A framework with its subscription. */
final class FrameworkEntry {
    final String id;
    final Set<String> roles = new TreeSet<>();
    final Set<String> suppressed = new TreeSet<>();
    boolean gpuAware;
    boolean borrows;
    boolean active;

    FrameworkEntry(String id) {
        this.id = id;
    }
}
