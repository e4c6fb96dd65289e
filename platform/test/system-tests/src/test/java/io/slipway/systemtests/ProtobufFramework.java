package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.apache.mesos.v1.Protos;
import org.apache.mesos.v1.scheduler.Protos.Call;
import org.apache.mesos.v1.scheduler.Protos.Event;

/** A framework that a test steers. Mesos' classes parse its events, and refuse one that lacks a required field. */
final class ProtobufFramework {
    private static final Duration SOON = Duration.ofMinutes(1);

    private final Protos.FrameworkInfo.Builder info = Protos.FrameworkInfo.newBuilder()
            .setName("echo")
            .setUser("")
            .setCheckpoint(true)
            .setFailoverTimeout(600);
    private BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private ProtobufClient master;

    /** The first time or again. */
    void subscribe(String url) throws IOException {
        master = new ProtobufClient(url + "/api/v1/scheduler");
        events = read(
                master.subscribe(call(Call.Type.SUBSCRIBE)
                        .setSubscribe(Call.Subscribe.newBuilder().setFrameworkInfo(info))
                        .build()),
                Event.parser());
        info.setId(next(events, "the subscription", Event::hasSubscribed)
                .getSubscribed()
                .getFrameworkId());
    }

    /** The records of a stream, as they arrive. */
    static <E> BlockingQueue<E> read(InputStream stream, Parser<E> parser) {
        BlockingQueue<E> records = new LinkedBlockingQueue<>();
        Thread thread = new Thread(() -> {
            try (stream) {
                while (true) {
                    records.add(parser.parseFrom(ProtobufClient.record(stream)));
                }
            } catch (IOException e) {
                System.out.println("a stream has ended: " + e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return records;
    }

    /** Removes the first that fits. */
    static <E> E next(BlockingQueue<E> all, String what, Predicate<E> wanted) {
        E found = Slipway.await(
                what, SOON, () -> all.stream().filter(wanted).findFirst().orElse(null));
        all.remove(found);
        return found;
    }

    Event next(Event.Type type) {
        return next(events, type.name(), event -> event.getType() == type);
    }

    Call.Builder call(Call.Type type) {
        Call.Builder call = Call.newBuilder().setType(type);
        return info.hasId() ? call.setFrameworkId(info.getId()) : call;
    }

    void send(Call.Builder call) throws IOException {
        master.call(call.build());
    }

    /** Waits for an update, and acknowledges it and the earlier ones. */
    Protos.TaskStatus await(String task, Protos.TaskState state) throws IOException {
        while (true) {
            Protos.TaskStatus status = next(
                            events,
                            task + " to be " + state,
                            event -> event.getUpdate()
                                    .getStatus()
                                    .getTaskId()
                                    .getValue()
                                    .equals(task))
                    .getUpdate()
                    .getStatus();
            if (status.hasUuid()) {
                send(call(Call.Type.ACKNOWLEDGE)
                        .setAcknowledge(Call.Acknowledge.newBuilder()
                                .setAgentId(status.getAgentId())
                                .setTaskId(status.getTaskId())
                                .setUuid(status.getUuid())));
            }
            if (status.getState() == state) {
                return status;
            }
            assertThat(status.getState())
                    .as(status.toString())
                    .isIn(Protos.TaskState.TASK_STARTING, Protos.TaskState.TASK_RUNNING);
        }
    }

    /** Launches tasks on the next offer, and returns that. */
    Protos.Offer launch(Protos.ExecutorInfo executor, ByteString data, String... ids) throws IOException {
        Protos.Offer offer = next(Event.Type.OFFERS).getOffers().getOffers(0);
        Protos.Offer.Operation.Launch.Builder launch = Protos.Offer.Operation.Launch.newBuilder();
        for (String id : ids) {
            launch.addTaskInfos(task(id, offer).setExecutor(executor).setData(data));
        }
        accept(
                offer,
                Protos.Offer.Operation.newBuilder()
                        .setType(Protos.Offer.Operation.Type.LAUNCH)
                        .setLaunch(launch));
        return offer;
    }

    /** Launches a group on the next offer. The command of each task is {@code run} and its id. */
    Protos.Offer launchGroup(Protos.ExecutorInfo executor, String... ids) throws IOException {
        Protos.Offer offer = next(Event.Type.OFFERS).getOffers().getOffers(0);
        Protos.Offer.Operation.Builder operation =
                Protos.Offer.Operation.newBuilder().setType(Protos.Offer.Operation.Type.LAUNCH_GROUP);
        Protos.TaskGroupInfo.Builder group =
                operation.getLaunchGroupBuilder().setExecutor(executor).getTaskGroupBuilder();
        for (String id : ids) {
            group.addTasks(
                    task(id, offer).setCommand(Protos.CommandInfo.newBuilder().setValue("run " + id)));
        }
        accept(offer, operation);
        return offer;
    }

    private static Protos.TaskInfo.Builder task(String id, Protos.Offer offer) {
        return Protos.TaskInfo.newBuilder()
                .setName(id)
                .setTaskId(Protos.TaskID.newBuilder().setValue(id))
                .setAgentId(offer.getAgentId())
                .addResources(scalar("cpus", 0.1))
                .addResources(scalar("mem", 128));
    }

    private void accept(Protos.Offer offer, Protos.Offer.Operation.Builder operation) throws IOException {
        send(call(Call.Type.ACCEPT)
                .setAccept(Call.Accept.newBuilder()
                        .addOfferIds(offer.getId())
                        .setFilters(Protos.Filters.newBuilder().setRefuseSeconds(0))
                        .addOperations(operation)));
    }

    private static Protos.Resource scalar(String name, double value) {
        return Protos.Resource.newBuilder()
                .setName(name)
                .setType(Protos.Value.Type.SCALAR)
                .setScalar(Protos.Value.Scalar.newBuilder().setValue(value))
                .build();
    }

    static Protos.ExecutorInfo executor(String id, String command) {
        return Protos.ExecutorInfo.newBuilder()
                .setExecutorId(Protos.ExecutorID.newBuilder().setValue(id))
                .setCommand(Protos.CommandInfo.newBuilder().setValue(command))
                .addResources(scalar("mem", 32))
                .build();
    }

    static Protos.ExecutorInfo echo(String id) throws URISyntaxException {
        List<String> path = new ArrayList<>();
        for (Class<?> one : List.of(EchoExecutor.class, Protos.class, ByteString.class)) {
            path.add(Path.of(one.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        return executor(
                id,
                "exec java -Xmx32m -XX:+UseSerialGC -cp '" + String.join(File.pathSeparator, path) + "' "
                        + EchoExecutor.class.getName());
    }
}
