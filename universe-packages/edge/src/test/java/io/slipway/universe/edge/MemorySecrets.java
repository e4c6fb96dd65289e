package io.slipway.universe.edge;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A folder of secrets in memory, which keeps so many earlier values of each. */
public final class MemorySecrets implements SecretFolder {
    private final Map<String, List<String>> values = new TreeMap<>();
    private final int history;

    public MemorySecrets(int history) {
        this.history = history;
    }

    @Override
    public List<String> list(String folder) {
        return values.keySet().stream()
                .filter(name -> name.startsWith(folder + "/"))
                .map(name -> name.substring(folder.length() + 1))
                .toList();
    }

    @Override
    public Optional<String> find(String name) {
        return values.getOrDefault(name, List.of()).stream().findFirst();
    }

    @Override
    public List<String> earlier(String name) {
        return values.getOrDefault(name, List.of()).stream()
                .skip(1)
                .limit(history)
                .toList();
    }

    @Override
    public void put(String name, String value) {
        values.computeIfAbsent(name, any -> new ArrayList<>()).add(0, value);
    }

    @Override
    public void remove(String name) {
        values.remove(name);
    }
}
