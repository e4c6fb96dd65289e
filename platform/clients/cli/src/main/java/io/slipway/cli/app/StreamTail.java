package io.slipway.cli.app;

import io.slipway.client.Logs;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.watch.LogTail;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The end of one stream of a task, and what follows. The lines come from the file itself, without times, if they are
 * too many for one answer. Not thread-safe.
 */
final class StreamTail {
    private final SlipwayClient client;
    private final OutputView.Source source;
    private final String stream;
    private final Logs.Search search;
    private final LogTail file;
    private final Consumer<Logs.Gap> onGap;
    private Logs.@Nullable Page page;
    private boolean started;

    StreamTail(SlipwayClient client, OutputView.Source source, String stream, Consumer<Logs.Gap> onGap) {
        this.client = client;
        this.source = source;
        this.stream = stream;
        this.onGap = onGap;
        this.search = Logs.Search.ofTask(source.agentId(), source.taskId())
                .with("stream", stream)
                .with("limit", String.valueOf(Logs.LINES_MAX));
        this.file = source.sandbox().isEmpty()
                ? new LogTail(client, source.agentId(), source.taskId(), stream)
                : new LogTail(
                        client, source.agentId(), source.taskId(), () -> Optional.of(source.sandbox() + "/" + stream));
    }

    List<Logs.Line> last(int count) {
        page = count > Logs.LINES_MAX ? null : timed(count);
        started = true;
        if (page == null) {
            return untimed(source.ended() ? file.end(count) : file.last(count));
        }
        page.unsearched().forEach(onGap);
        List<Logs.Line> lines = page.lines().stream()
                .filter(line -> source.ended() || !line.unfinished())
                .toList();
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    private Logs.@Nullable Page timed(int count) {
        // One more, because the last may be unfinished.
        Logs.Page found =
                client.logs().search(search.with("limit", String.valueOf(Math.min(Logs.LINES_MAX, count + 1))));
        boolean cut = found.more()
                && (found.lines().size() < count || found.lines().stream().anyMatch(Logs.Line::continued));
        return cut ? null : found;
    }

    /** Without a call of {@link #last} before, it starts at the beginning. */
    List<Logs.Line> next() {
        if (!started) {
            return last(Logs.LINES_MAX);
        }
        if (page == null) {
            return untimed(file.newLines());
        }
        page = client.logs().next(search, page);
        page.unsearched().forEach(onGap);
        return page.lines().stream().filter(line -> !line.unfinished()).toList();
    }

    boolean isBehind() {
        return page != null && page.more();
    }

    private List<Logs.Line> untimed(List<String> texts) {
        return texts.stream()
                .map(text -> new Logs.Line(Optional.empty(), source.taskId(), "", stream, 0, text, false, false, false))
                .toList();
    }
}
