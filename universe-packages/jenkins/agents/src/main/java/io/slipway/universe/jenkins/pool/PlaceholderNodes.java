package io.slipway.universe.jenkins.pool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that never connect: one for each template, with its labels. For steps of pipelines a controller reports the
 * label only in a message, and names the node instead if only one node matches. With the placeholder nodes, the message
 * has either the label or the placeholder of the only matching template. Immutable.
 */
public final class PlaceholderNodes {
    /** The prefix of their names. Agents cannot have it: {@link NodeNames} have no dots. */
    private static final String PREFIX = "slipway-signpost.";

    private final String mark;
    private final Map<String, Template> templates = new LinkedHashMap<>();

    /**
     * Creates the placeholder nodes of a pool.
     *
     * @param mark the mark of {@link NodeNames}, so that pools do not delete each other's nodes
     */
    public PlaceholderNodes(String mark, Collection<Template> templates) {
        this.mark = mark;
        templates.forEach(template -> this.templates.put(name(template), template));
    }

    /** The name depends on the labels, because existing nodes are not changed. */
    private String name(Template template) {
        int labels = String.join(" ", template.labels()).hashCode();
        return PREFIX + template.name() + "." + mark + String.format("%08x", labels);
    }

    /** By name: the templates whose nodes a controller lacks. */
    public Map<String, Template> missing(Collection<String> nodes) {
        Map<String, Template> missing = new LinkedHashMap<>(templates);
        missing.keySet().removeAll(nodes);
        return missing;
    }

    /** The placeholder nodes of a controller whose template no longer exists or has other labels now. */
    public List<String> stale(Collection<String> nodes) {
        List<String> stale = new ArrayList<>(nodes);
        stale.removeIf(node -> templates.containsKey(node) || !isOurs(node));
        return stale;
    }

    /** Whether this pool created the node, for present or former templates. */
    boolean isOurs(String node) {
        return node.matches("\\Q" + PREFIX + "\\E.*\\." + mark + "[0-9a-f]{8}");
    }

    /** Whether the node is a placeholder of any pool. */
    static boolean isPlaceholder(String node) {
        return node.startsWith(PREFIX);
    }

    /** The template of a placeholder node; null for other nodes. */
    @Nullable
    String template(String node) {
        Template template = templates.get(node);
        return template == null ? null : template.name();
    }
}
