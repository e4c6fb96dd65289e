package io.slipway.dns.names;

import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.text.ClusterDomains;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Everything that has names. Records are computed when they are asked for, because a task has about twenty. Names are
 * in lower case and relative to {@link #ORIGIN}. Immutable.
 *
 * @see <a href="https://mesosphere.github.io/mesos-dns/docs/naming.html">Mesos-DNS: service naming</a>
 */
public final class Zone {
    /** The name of the zone. */
    public static final String ORIGIN = "mesos";

    /** With the zones in which dcos-net has the same names. A zone stands before the one that it is in. */
    public static final List<String> ORIGINS = ClusterDomains.ZONES;

    /** Without entries. */
    public static final Zone EMPTY =
            new Zone(PersistentMap.of(), PersistentMap.of(), PersistentMap.of(), PersistentMap.of());

    private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*");

    private final PersistentMap<String, Entry> entries;

    /** Tasks by their keys, for names such as {@code web.marathon}. */
    private final PersistentMap<String, PersistentMap<String, Entry.Task>> services;

    /** How many services are below a name. */
    private final PersistentMap<String, Integer> parents;

    /** How many tasks of an {@linkplain #app app} are always listed. */
    private final PersistentMap<String, Integer> preferred;

    private Zone(
            PersistentMap<String, Entry> entries,
            PersistentMap<String, PersistentMap<String, Entry.Task>> services,
            PersistentMap<String, Integer> parents,
            PersistentMap<String, Integer> preferred) {
        this.entries = entries;
        this.services = services;
        this.parents = parents;
        this.preferred = preferred;
    }

    /** Whether a host is an address, and so needs no {@link Entry.Host}. */
    public static boolean isAddress(String host) {
        return ADDRESS.matcher(host).matches();
    }

    /** All entries by their keys. */
    public PersistentMap<String, Entry> entries() {
        return entries;
    }

    /** Adds or replaces an entry. */
    public Zone with(Entry entry) {
        String key = entry.key();
        if (entry.equals(entries.get(key))) {
            return this;
        }
        Zone cleared = without(key);
        Zone zone = new Zone(cleared.entries.with(key, entry), cleared.services, cleared.parents, cleared.preferred);
        return entry instanceof Entry.Task task ? zone.indexed(task, 1, tasks -> tasks.with(key, task)) : zone;
    }

    /** Removes an entry, if it is there. */
    public Zone without(String key) {
        Entry entry = entries.get(key);
        if (entry == null) {
            return this;
        }
        Zone zone = new Zone(entries.without(key), services, parents, preferred);
        return entry instanceof Entry.Task task ? zone.indexed(task, -1, tasks -> tasks.without(key)) : zone;
    }

    private Zone indexed(Entry.Task task, int more, UnaryOperator<PersistentMap<String, Entry.Task>> change) {
        if (task.listed() == Entry.Listed.NEVER) {
            return this;
        }
        PersistentMap<String, PersistentMap<String, Entry.Task>> all = services;
        PersistentMap<String, Integer> above = parents;
        for (String stem : TaskNames.stems(task)) {
            String service = stem + "." + task.framework();
            PersistentMap<String, Entry.Task> before = all.getOrDefault(service, PersistentMap.of());
            PersistentMap<String, Entry.Task> after = change.apply(before);
            all = after.isEmpty() ? all.without(service) : all.with(service, after);
            if (before.isEmpty() != after.isEmpty()) {
                above = counted(above, service, after.isEmpty() ? -1 : 1);
            }
        }
        return new Zone(
                entries,
                all,
                above,
                task.listed() == Entry.Listed.ALWAYS ? added(preferred, app(task), more) : preferred);
    }

    /** Not its name in DNS, which several apps can share. */
    private static String app(Entry.Task task) {
        return task.frameworkId() + "/" + task.name();
    }

    private static PersistentMap<String, Integer> added(PersistentMap<String, Integer> counts, String key, int more) {
        int count = counts.getOrDefault(key, 0) + more;
        return count == 0 ? counts.without(key) : counts.with(key, count);
    }

    /** Whether a task has records now. */
    public boolean lists(Entry.Task task) {
        return task.listed() == Entry.Listed.ALWAYS
                || (task.listed() == Entry.Listed.LAST_RESORT && !preferred.containsKey(app(task)));
    }

    private static PersistentMap<String, Integer> counted(
            PersistentMap<String, Integer> parents, String service, int more) {
        PersistentMap<String, Integer> counts = parents;
        for (int dot = service.indexOf('.'); dot >= 0; dot = service.indexOf('.', dot + 1)) {
            counts = added(counts, service.substring(dot + 1), more);
        }
        return counts;
    }

    /** In the order of their ids. */
    public List<Entry.Master> masters() {
        return all(Entry.Master.KEYS, Entry.Master.class);
    }

    /** In the order of their ids. */
    public List<Entry.Agent> agents() {
        return all(Entry.Agent.KEYS, Entry.Agent.class);
    }

    /** In the order of their ids. */
    public List<Entry.Framework> frameworks() {
        return all(Entry.Framework.KEYS, Entry.Framework.class);
    }

    /** In the order of their names. */
    public List<Entry.Host> hosts() {
        return all(Entry.Host.KEYS, Entry.Host.class);
    }

    /** In the order of their frameworks' ids. */
    public List<Entry.Task> tasks() {
        return all(Entry.Task.KEYS, Entry.Task.class);
    }

    /** In the order of their frameworks' ids. */
    public List<Entry.Backend> backends() {
        return all(Entry.Backend.KEYS, Entry.Backend.class);
    }

    private <T extends Entry> List<T> all(String prefix, Class<T> type) {
        return entries.subMap(prefix, prefix + Character.MAX_VALUE).values().stream()
                .map(type::cast)
                .toList();
    }

    /** The addresses of a host; none if its name has not been resolved. */
    public List<String> addresses(String host) {
        if (isAddress(host)) {
            return List.of(host);
        }
        return entries.get(Entry.Host.KEYS + host) instanceof Entry.Host known ? known.addresses() : List.of();
    }

    /** The addresses of a task's agent. */
    public List<String> addresses(Entry.Task task) {
        return entries.get(Entry.Agent.key(task.agentId())) instanceof Entry.Agent agent
                ? addresses(agent.host())
                : List.of();
    }

    /** The records of a name, each once. Empty if the name does not exist; an empty list if only names below it do. */
    public Optional<List<Answer>> find(String name) {
        View view = View.ofMarked(name);
        return new Lookup(this, view).find(view.unmark(name));
    }

    /** The tasks whose addresses a name has. */
    public List<Entry.Task> tasksAt(String name) {
        return new Lookup(this, View.AGENTIP)
                .tasksAt(View.ofMarked(name).unmark(name))
                .toList();
    }

    /** The records of a task that it {@link #lists}, by their names. */
    public Map<String, List<Answer>> recordsOf(Entry.Task task) {
        Zone alone = EMPTY.with(task);
        if (entries.get(Entry.Agent.key(task.agentId())) instanceof Entry.Agent agent) {
            alone = alone.with(agent).with(new Entry.Host(agent.host(), addresses(agent.host())));
        }
        Lookup lookup = new Lookup(alone, View.AGENTIP);
        Map<String, List<Answer>> records = new LinkedHashMap<>();
        TaskNames.all(task)
                .forEach(name ->
                        records.put(name, lookup.ofTasks(name).distinct().toList()));
        records.values().removeIf(List::isEmpty);
        return records;
    }

    /** All records by their names. */
    public Map<String, List<Answer>> records() {
        Set<String> names = new TreeSet<>(Lookup.ofCluster(this));
        tasks().forEach(task -> names.addAll(TaskNames.all(task)));
        Map<String, List<Answer>> records = new LinkedHashMap<>();
        names.forEach(
                name -> find(name).filter(found -> !found.isEmpty()).ifPresent(found -> records.put(name, found)));
        return records;
    }

    Stream<Entry.Task> tasksOf(String service) {
        PersistentMap<String, Entry.Task> tasks = services.get(service);
        return tasks == null ? Stream.empty() : tasks.values().stream().filter(this::lists);
    }

    boolean hasServicesBelow(String name) {
        return parents.containsKey(name);
    }
}
