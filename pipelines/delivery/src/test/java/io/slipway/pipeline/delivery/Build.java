package io.slipway.pipeline.delivery;

import groovy.lang.Script;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** A build: its environment, its shell, and a log of its steps. */
final class Build {
    private final Map<String, Object> environment;
    private final Map<String, Object> parameters;
    private final Function<String, Result> shell;
    private final List<String> log = new CopyOnWriteArrayList<>();

    /** The node of the branch that a thread runs; null outside a node block. */
    final InheritableThreadLocal<String> node = new InheritableThreadLocal<>();

    /** The nodes that the build occupies. */
    final Set<String> occupied = ConcurrentHashMap.newKeySet();

    /** The nodes whose agents are gone. */
    final Set<String> lost = ConcurrentHashMap.newKeySet();

    /** The texts that steps have written, by name. */
    final Map<String, String> files = new ConcurrentHashMap<>();

    /** As in Jenkins, a build has one instance of each step of the library. */
    final Map<String, Script> steps = new ConcurrentHashMap<>();

    /** Answers a question, by its id and message. */
    volatile BiPredicate<String, String> person = (id, message) -> true;

    private final AtomicInteger nodes = new AtomicInteger();

    /** @param shell runs the scripts of {@code sh} */
    Build(Map<String, Object> environment, Map<String, Object> parameters, Function<String, Result> shell) {
        this.environment = new LinkedHashMap<>(environment);
        this.parameters = Map.copyOf(parameters);
        this.shell = shell;
    }

    /** The exit code and the output of a shell script. */
    record Result(int status, String out) {
        static final Result SUCCESS = new Result(0, "");
    }

    /** Runs steps on a new node, which is named by its label and a number. */
    Object onNode(String label, Supplier<?> body) {
        String outer = node.get();
        String name = label + "-" + nodes.incrementAndGet();
        node.set(name);
        occupied.add(name);
        try {
            return body.get();
        } finally {
            occupied.remove(name);
            node.set(outer);
        }
    }

    void requireWorkspace() {
        if (node.get() == null || lost.contains(node.get())) {
            throw new BuildFailure("Required context class hudson.FilePath is missing");
        }
    }

    Result sh(String script) {
        requireWorkspace();
        log.add(script);
        return shell.apply(script);
    }

    void addToLog(String what) {
        log.add(what);
    }

    /** The stages, in brackets, and their steps. */
    List<String> log() {
        return List.copyOf(log);
    }

    Map<String, Object> environment() {
        return environment;
    }

    Map<String, Object> parameters() {
        return parameters;
    }
}
