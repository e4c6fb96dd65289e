package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Logs;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Poller;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What the commands {@code log} of apps, pods and jobs share: the last lines of some tasks, or a search in all. */
public final class OutputView {
    private static final Comparator<Logs.Line> BY_TIME =
            Comparator.comparing(line -> line.time().orElse(Instant.EPOCH));

    private final Context context;
    private final SlipwayClient client;
    private final OutputOptions options;
    private final LinePrinter printer;
    private final int count;
    private final Map<String, List<StreamTail>> tails = new LinkedHashMap<>();
    private final Set<String> notes = new HashSet<>();
    private Set<String> notesBefore = Set.of();
    private boolean incomplete;

    /** @param sandbox empty for a task of an app or pod */
    public record Source(String agentId, String taskId, String sandbox, boolean ended) {}

    /** @param lines how many of each stream are shown, unless an option says it */
    public OutputView(Context context, SlipwayClient client, OutputOptions options, int lines) {
        this.context = context;
        this.client = client;
        this.options = options;
        this.count = options.lines(lines);
        LinePrinter.Form plain = options.streams().size() > 1 ? LinePrinter.Form.SEPARATE : LinePrinter.Form.PLAIN;
        this.printer = new LinePrinter(
                context.terminal(),
                options.times || options.searches() || context.terminal().screen() ? LinePrinter.Form.LABELLED : plain);
    }

    /** The beginning of a task's id, from that or from the instance as labelled lines name it. */
    public static String idStart(String app, String typed) {
        String safe = app.replaceFirst("^/", "").replace('/', '_');
        return typed.matches("[0-9a-f]{4,8}(\\..*)?") && !safe.startsWith(typed) && !typed.startsWith(safe + ".")
                ? safe + ".instance-" + typed.replaceFirst("\\..*", "")
                : typed;
    }

    /** {@code lines} has the texts of one stream, {@code entries} has both streams with times. */
    public Json json(Json about, Source source) {
        List<Logs.Line> lines = last(List.of(source));
        checkComplete();
        return about.with(
                        "lines",
                        Json.texts(lines.stream()
                                .filter(line ->
                                        line.stream().equals(options.streams().get(0)))
                                .map(Logs.Line::text)
                                .toList()))
                .with("entries", Json.array(lines.stream().map(Logs.Line::json).toList()));
    }

    /** The same for each task. */
    public Json json(List<Source> sources) {
        return Json.array(sources.stream()
                .map(source -> json(Json.object().with("taskId", source.taskId()), source))
                .toList());
    }

    /** @param later the tasks at the moment, while they are followed */
    public void show(List<Source> sources, Supplier<List<Source>> later) {
        last(sources).forEach(line -> printer.print(line, tails.size() > 1));
        follow(() -> {
            later.get().forEach(this::tailsOf);
            List<StreamTail> all = tails.values().stream().flatMap(List::stream).toList();
            List<Logs.Line> lines = new ArrayList<>();
            try {
                all.forEach(tail -> lines.addAll(printer.joined(tail.next())));
            } finally {
                lines.stream().sorted(BY_TIME).forEach(line -> printer.print(line, tails.size() > 1));
            }
            return all.stream().anyMatch(StreamTail::isBehind);
        });
    }

    private List<Logs.Line> last(List<Source> sources) {
        return sources.stream()
                .flatMap(source -> tailsOf(source).stream())
                .flatMap(tail -> printer.joined(tail.last(count)).stream())
                .sorted(BY_TIME)
                .toList();
    }

    private List<StreamTail> tailsOf(Source source) {
        return tails.computeIfAbsent(
                source.taskId(),
                id -> options.streams().stream()
                        .map(stream -> new StreamTail(client, source, stream, this::missing))
                        .toList());
    }

    /** @param checkExists throws if there is no such app, pod or job; the output of a removed one can be searched */
    public void search(Logs.Search tasks, boolean json, Runnable checkExists) {
        Logs.Search search = options.searches()
                ? options.narrow(tasks)
                : options.narrow(tasks).with("limit", String.valueOf(count));
        Logs.Page first = find(search);
        if (first.tasks() == 0) {
            checkExists.run();
        }
        if (json) {
            context.terminal().json(first.json());
            first.unsearched().forEach(this::missing);
            checkComplete();
            return;
        }
        print(first, search);
        if (options.searches() && first.more() && !first.lines().isEmpty()) {
            note("these are the newest " + first.lines().size()
                    + " lines; for older ones raise --lines, or use --until "
                    + first.lines().get(0).time().orElseThrow().plusMillis(1));
        } else if (first.lines().isEmpty() && !first.more() && !options.follow && !incomplete) {
            note("no line matches in " + first.tasks() + (first.tasks() == 1 ? " task" : " tasks"));
        }
        AtomicReference<Logs.Page> page = new AtomicReference<>(first);
        follow(() -> {
            Logs.Page next = client.logs()
                    .next(search.with("limit", String.valueOf(Logs.LINES_MAX)), Objects.requireNonNull(page.get()));
            page.set(next);
            print(next, search);
            return next.more();
        });
    }

    private Logs.Page find(Logs.Search search) {
        try {
            return client.logs().search(search);
        } catch (ClientException e) {
            throw e.status() == 400 ? CommandException.usage("--" + e.getMessage()) : e;
        }
    }

    private void print(Logs.Page page, Logs.Search search) {
        String group = search.parameters().get("group");
        page.lines().stream()
                .filter(line -> !options.follow || !line.unfinished())
                .forEach(line -> {
                    if (group == null) {
                        printer.print(line, true);
                    } else {
                        printer.printInGroup(line, group);
                    }
                });
        page.unsearched().forEach(this::missing);
    }

    /** @param printNew returns whether more lines are waiting */
    private void follow(BooleanSupplier printNew) {
        if (!options.follow) {
            checkComplete();
            return;
        }
        boolean behind = false;
        while (!Thread.currentThread().isInterrupted()
                && !context.terminal().out().checkError()) {
            if (!behind) {
                context.pause().pause(Poller.INTERVAL);
            }
            notesBefore = Set.copyOf(notes);
            notes.clear();
            try {
                behind = printNew.getAsBoolean();
            } catch (ClientException e) {
                if (e.status() >= 400 && e.status() < 500) {
                    throw e;
                }
                behind = false;
                note("waiting for the cluster: " + e.getMessage());
            }
        }
    }

    private void missing(Logs.Gap gap) {
        incomplete |= !gap.cause().equals("deleted");
        note((options.searches() ? "not searched" : "not shown") + (gap.node().isEmpty() ? "" : " on " + gap.node())
                + ": " + gap.message());
    }

    /** What lasts is said once. */
    private void note(String text) {
        if (notes.add(text) && !notesBefore.contains(text)) {
            context.terminal().note("slipway: " + text);
        }
    }

    private void checkComplete() {
        if (incomplete) {
            throw new CommandException("lines may be missing, for the reasons above.");
        }
    }
}
