package io.slipway.agent.container.docker;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * The output of a command in a container, up to a mark. An engine may drop what a slow reader has not taken when the
 * command ends, so the command waits for the end of its input, and that waits for the mark.
 */
final class WholeOutput {
    private final OutputStream output;
    private final String mark;
    private final CountDownLatch complete = new CountDownLatch(1);
    private byte[] held = {};

    /** @param mark in ASCII */
    WholeOutput(OutputStream output, String mark) {
        this.output = output;
        this.mark = mark;
    }

    List<String> around(List<String> command) {
        String script = "\"$@\" </dev/null; code=$?; printf %s \"$0\"; read -r end; exit $code";
        return Stream.concat(Stream.of("sh", "-c", script, mark), command.stream())
                .toList();
    }

    /** Passes on all but the last bytes, which may be the mark. For one thread. */
    void accept(byte[] bytes) {
        byte[] all = Arrays.copyOf(held, held.length + bytes.length);
        System.arraycopy(bytes, 0, all, held.length, bytes.length);
        int sure = Math.max(0, all.length - mark.length());
        try {
            output.write(all, 0, sure);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        held = Arrays.copyOfRange(all, sure, all.length);
        if (isComplete()) {
            complete.countDown();
        }
    }

    boolean isComplete() {
        return new String(held, StandardCharsets.US_ASCII).equals(mark);
    }

    void await() throws InterruptedException {
        complete.await();
    }
}
