package io.slipway.installer.web;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.installer.report.ProgressListener;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The progress and the results of the current or last run. Thread-safe. */
final class RunProgress implements ProgressListener {
    private static final int LINES_MAX = 2_000;

    private final Consumer<String> listener;
    private final Deque<String> lines = new ArrayDeque<>();
    private final Map<String, HostProgress> hosts = new LinkedHashMap<>();
    private final Map<String, Json> results = new LinkedHashMap<>();
    private long dropped;
    private long version;
    private String phase = "";
    private String refusal = "";

    private static final class HostProgress {
        private int planned;
        private int done;
        private String step = "";
        private long sent;
        private long size;
        private String failure = "";
    }

    /** @param listener also gets every progress message */
    RunProgress(Consumer<String> listener) {
        this.listener = listener;
    }

    /** A new run has started: earlier results of these phases are deleted. */
    synchronized void begin(List<String> phases) {
        phases.forEach(results::remove);
        hosts.clear();
        phase = phases.get(0);
        refusal = "";
        version++;
    }

    /** The file has changed: earlier results are no longer valid. */
    synchronized void forget() {
        results.clear();
        hosts.clear();
        version++;
    }

    /** The output for a command; its lines are collected here. */
    Terminal screen() {
        return new Terminal(new PrintWriter(new Lines(this::line), true), new PrintWriter(new Lines(this::note), true));
    }

    private void note(String text) {
        listener.accept(text);
        line(text);
    }

    private synchronized void line(String text) {
        lines.addLast(text);
        if (lines.size() > LINES_MAX) {
            lines.removeFirst();
            dropped++;
        }
    }

    private synchronized HostProgress host(String name) {
        return hosts.computeIfAbsent(name, _ -> new HostProgress());
    }

    @Override
    public synchronized void phase(String name) {
        phase = name;
    }

    @Override
    public synchronized void result(String name, Json result) {
        results.put(name, result);
        version++;
    }

    @Override
    public synchronized void planned(String host, int steps) {
        host(host).planned = steps;
    }

    @Override
    public synchronized void began(String host, String step) {
        HostProgress progress = host(host);
        progress.step = step;
        progress.sent = 0;
        progress.size = 0;
    }

    @Override
    public synchronized void done(String host) {
        HostProgress progress = host(host);
        progress.done++;
        progress.step = "";
        progress.size = 0;
    }

    @Override
    public synchronized void sent(String host, long bytes, long all) {
        HostProgress progress = host(host);
        progress.sent = bytes;
        progress.size = all;
    }

    @Override
    public synchronized void failed(String host, String why) {
        host(host).failure = why;
    }

    @Override
    public synchronized void refused(String why) {
        refusal = why;
    }

    /** Why the last run failed; empty if it did not. */
    synchronized String refusal() {
        return refusal;
    }

    /**
     * Everything that the page shows.
     *
     * @param line the first line to return
     * @param seen the version of the results that the client has; they are only returned if they have changed
     */
    synchronized Json json(long line, long seen) {
        long first = Math.max(line, dropped);
        Json json = Json.object()
                .with("phase", phase)
                .with("refusal", refusal)
                .with("hosts", Json.array(hostsJson()))
                .with("lines", Json.texts(lines.stream().skip(first - dropped).toList()))
                .with("nextLine", dropped + lines.size())
                .with("version", version);
        return seen == version ? json : json.with("results", Json.object(new LinkedHashMap<>(results)));
    }

    private List<Json> hostsJson() {
        List<Json> all = new ArrayList<>();
        hosts.forEach((name, progress) -> all.add(Json.object()
                .with("host", name)
                .with("planned", progress.planned)
                .with("done", progress.done)
                .with("step", progress.step)
                .with("sent", progress.sent)
                .with("size", progress.size)
                .with("failure", progress.failure)));
        return all;
    }

    /** Splits the output into lines. */
    private static final class Lines extends Writer {
        private final Consumer<String> listener;
        private final StringBuilder partial = new StringBuilder();

        Lines(Consumer<String> listener) {
            this.listener = listener;
        }

        @Override
        public void write(char[] text, int from, int length) {
            synchronized (partial) {
                for (int i = from; i < from + length; i++) {
                    if (text[i] == '\n') {
                        listener.accept(partial.toString());
                        partial.setLength(0);
                    } else if (text[i] != '\r') {
                        partial.append(text[i]);
                    }
                }
            }
        }

        @Override
        public void flush() {
            // lines are passed on when they are complete
        }

        @Override
        public void close() {
            // nothing to close
        }
    }
}
