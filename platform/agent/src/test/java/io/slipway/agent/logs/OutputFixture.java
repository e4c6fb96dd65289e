package io.slipway.agent.logs;

import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;

/** Sandboxes whose files a test writes and rotates, with a clock that it advances. */
public final class OutputFixture {
    public static final String WEB = "shop_web.instance-1._app.1";
    public static final int ROTATED = 2;

    public final SimulatedTime time = new SimulatedTime();
    private final Path work;
    private TaskOutputs outputs;

    public OutputFixture(Path work) {
        this.work = work;
        this.outputs = new TaskOutputs(new Sandboxes(work), ROTATED, time);
    }

    public TaskOutputs outputs() {
        return outputs;
    }

    public void restartAgent() {
        outputs = new TaskOutputs(new Sandboxes(work), ROTATED, time);
    }

    public Path sandbox(String task) throws IOException {
        return Files.createDirectories(work.resolve("slaves/a/frameworks/f/executors/" + task + "/runs/of-" + task));
    }

    /** A second later the task writes, and the agent sees it. */
    public void write(String task, String stream, String text) throws IOException {
        TaskOutput output = outputs.of(task, sandbox(task), time.now());
        output.setEnded(false);
        outputs.remember(output);
        writeUnseen(task, stream, text);
        for (StreamIndex index : output.streams()) {
            index.look();
        }
    }

    public void writeUnseen(String task, String stream, String text) throws IOException {
        time.advance(Duration.ofSeconds(1));
        Path file = Files.writeString(
                sandbox(task).resolve(stream), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Files.setLastModifiedTime(file, FileTime.from(time.now()));
    }

    public void rotate(String task) throws IOException {
        FileTree.rotate(sandbox(task).resolve("stdout"), ROTATED);
    }

    public void end(String task) throws IOException {
        outputs.of(task, sandbox(task), time.now()).setEnded(true);
    }

    public void deleteSandbox(String task) throws IOException {
        end(task);
        FileTree.delete(sandbox(task));
        outputs.prune();
    }
}
