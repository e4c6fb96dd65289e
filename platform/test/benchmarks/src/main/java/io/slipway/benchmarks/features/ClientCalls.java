package io.slipway.benchmarks.features;

import io.slipway.benchmarks.features.Meter.Response;
import io.slipway.client.SlipwayClient;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Calls each method of the Java client that needs no argument. As its transport, it counts bytes and only reads. */
final class ClientCalls implements HttpTransport {
    private final HttpTransport transport;
    private final AtomicLong bytes = new AtomicLong();

    ClientCalls(HttpTransport transport) {
        this.transport = transport;
    }

    void measure(Meter meter, Catalog catalog) throws Exception {
        SlipwayClient client = new SlipwayClient(this, Duration.ofMinutes(10), _ -> {});
        meter.reference("info", () -> counted(client::info));
        for (Method accessor : methods(SlipwayClient.class)) {
            Class<?> type = accessor.getReturnType();
            if (type.getPackage() != SlipwayClient.class.getPackage() || sends(accessor, client)) {
                meter.measure(accessor.getName(), true, () -> counted(() -> accessor.invoke(client)));
                continue;
            }
            Object part = accessor.invoke(client);
            for (Method method : methods(type)) {
                String name = accessor.getName() + "." + method.getName();
                if (!catalog.covers(name)) {
                    meter.measure(name, true, () -> counted(() -> method.invoke(part)));
                }
            }
        }
    }

    private boolean sends(Method method, SlipwayClient client) throws Exception {
        return counted(() -> method.invoke(client)).bytes() > 0;
    }

    private static List<Method> methods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && method.getParameterCount() == 0)
                .sorted(Comparator.comparing(Method::getName))
                .toList();
    }

    private Response counted(Callable<?> call) throws Exception {
        bytes.set(0);
        call.call();
        return new Response(bytes.get());
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        // Cosmos lists with POST.
        if (!request.method().equals("GET") && !request.path().endsWith("/list")) {
            throw new IllegalStateException("this call changes the cluster; list it in client.txt");
        }
        return transport.send(request).thenApply(response -> {
            bytes.addAndGet(response.body().length);
            return response;
        });
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return transport.stream(request, listener);
    }
}
