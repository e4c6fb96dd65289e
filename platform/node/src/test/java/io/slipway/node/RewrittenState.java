package io.slipway.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.replication.Core;
import io.slipway.replication.LogChannel;
import io.slipway.replication.LogListener;
import io.slipway.replication.ReplicatedLog;
import io.slipway.testing.Await;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Encodes each snapshot and record that a component reads again, and compares the result with the stored one. */
final class RewrittenState {
    private final Set<String> compared = ConcurrentHashMap.newKeySet();
    private final List<String> differences = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<Boolean>> replays = new CopyOnWriteArrayList<>();
    private final Map<String, JsonNode> read = new ConcurrentHashMap<>();

    /** The snapshot of a component when it had read everything. */
    JsonNode of(String component) {
        return Objects.requireNonNull(read.get(component), component);
    }

    Set<String> compared() {
        return compared;
    }

    List<String> differences() {
        return differences;
    }

    /** Wraps a log; its start returns when all components have read everything. */
    ReplicatedLog watch(ReplicatedLog log) {
        return new ReplicatedLog() {
            @Override
            public LogChannel join(String name, LogListener shell) {
                return log.join(name, (LogListener) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {LogListener.class}, comparing(name, shell)));
            }

            @Override
            public void start() {
                log.start();
                replays.forEach(replay ->
                        replay.orTimeout(Await.seconds(), TimeUnit.SECONDS).join());
            }

            @Override
            public void close() {
                log.close();
            }
        };
    }

    private InvocationHandler comparing(String name, LogListener shell) {
        CompletableFuture<Boolean> replayed = new CompletableFuture<>();
        replays.add(replayed);
        return (proxy, method, arguments) -> {
            Object result = method.invoke(shell, arguments);
            switch (method.getName()) {
                case "restore" ->
                    compare(
                            name + " snapshot",
                            (byte[]) arguments[0],
                            shell.snapshot().get());
                case "committed" -> rewrite(name, coreOf(shell), (List<?>) arguments[0]);
                case "leading" -> {
                    byte[] state = shell.snapshot().get();
                    read.put(name, state.length > 0 && state[0] == '{' ? Json.parse(state) : Json.object());
                    replayed.complete(true);
                }
                case "failed" -> replayed.completeExceptionally((Throwable) arguments[0]);
                default -> {}
            }
            return result;
        };
    }

    private static Core<?> coreOf(LogListener shell) throws ReflectiveOperationException {
        Field core = shell.getClass().getDeclaredField("core");
        core.setAccessible(true);
        return (Core<?>) core.get(shell);
    }

    private <R> void rewrite(String name, Core<R> core, List<?> records) {
        records.stream()
                .map(byte[].class::cast)
                .forEach(stored -> compare(name + " record", stored, core.encode(core.decode(stored))));
    }

    private void compare(String what, byte[] stored, byte[] written) {
        if (stored.length == 0) {
            return;
        }
        compared.add(what);
        if (!Arrays.equals(stored, written) && !Json.parse(stored).equals(Json.parse(written))) {
            differences.add(what + " was\n" + Json.parse(stored) + "\nand is now\n" + Json.parse(written));
        }
    }
}
