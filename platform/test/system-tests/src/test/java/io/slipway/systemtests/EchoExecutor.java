package io.slipway.systemtests;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.mesos.v1.Protos;
import org.apache.mesos.v1.executor.Protos.Call;
import org.apache.mesos.v1.executor.Protos.Event;

/**
 * An executor by the rules of Mesos. Its tasks run until they are killed, and report their data. It sends messages
 * back, and exits at the message {@code exit}.
 */
final class EchoExecutor {
    private final ProtobufClient agent =
            new ProtobufClient("http://" + System.getenv("MESOS_AGENT_ENDPOINT") + "/api/v1/executor");
    private final Map<ByteString, Call.Update> unacknowledged = new LinkedHashMap<>();

    private EchoExecutor() {}

    public static void main(String[] arguments) {
        EchoExecutor executor = new EchoExecutor();
        executor.agent.setHeader("Authorization", "Bearer " + System.getenv("MESOS_EXECUTOR_AUTHENTICATION_TOKEN"));
        for (int attempt = 0; attempt < 600; attempt++) {
            try {
                executor.serve();
            } catch (IOException e) {
                System.err.println("subscribing again: " + e);
                LockSupport.parkNanos(200_000_000);
            }
        }
    }

    private static Call.Builder call(Call.Type type) {
        return Call.newBuilder()
                .setType(type)
                .setFrameworkId(Protos.FrameworkID.newBuilder().setValue(System.getenv("MESOS_FRAMEWORK_ID")))
                .setExecutorId(Protos.ExecutorID.newBuilder().setValue(System.getenv("MESOS_EXECUTOR_ID")));
    }

    private void serve() throws IOException {
        Call subscribe = call(Call.Type.SUBSCRIBE)
                .setSubscribe(Call.Subscribe.newBuilder().addAllUnacknowledgedUpdates(unacknowledged.values()))
                .build();
        try (InputStream events = agent.subscribe(subscribe)) {
            while (true) {
                handle(Event.parseFrom(ProtobufClient.record(events)));
            }
        }
    }

    private void handle(Event event) throws IOException {
        switch (event.getType()) {
            case LAUNCH ->
                update(
                        event.getLaunch().getTask().getTaskId(),
                        Protos.TaskState.TASK_RUNNING,
                        event.getLaunch().getTask().getData());
            case LAUNCH_GROUP -> {
                Protos.TaskGroupInfo group = event.getLaunchGroup().getTaskGroup();
                for (Protos.TaskInfo task : group.getTasksList()) {
                    String report = task.getCommand().getValue() + " among " + group.getTasksCount();
                    update(task.getTaskId(), Protos.TaskState.TASK_RUNNING, ByteString.copyFromUtf8(report));
                }
            }
            case KILL -> update(event.getKill().getTaskId(), Protos.TaskState.TASK_KILLED, ByteString.EMPTY);
            case ACKNOWLEDGED -> unacknowledged.remove(event.getAcknowledged().getUuid());
            case MESSAGE -> {
                if (event.getMessage().getData().toStringUtf8().equals("exit")) {
                    System.exit(3);
                }
                agent.call(call(Call.Type.MESSAGE)
                        .setMessage(Call.Message.newBuilder()
                                .setData(event.getMessage().getData()))
                        .build());
            }
            case SHUTDOWN -> System.exit(0);
            default -> System.out.println(event.getType());
        }
    }

    private void update(Protos.TaskID task, Protos.TaskState state, ByteString data) throws IOException {
        ByteString uuid = ByteString.copyFromUtf8(UUID.randomUUID().toString().substring(0, 16));
        Call.Update update = Call.Update.newBuilder()
                .setStatus(Protos.TaskStatus.newBuilder()
                        .setTaskId(task)
                        .setState(state)
                        .setData(data)
                        .setUuid(uuid)
                        .setSource(Protos.TaskStatus.Source.SOURCE_EXECUTOR))
                .build();
        unacknowledged.put(uuid, update);
        agent.call(call(Call.Type.UPDATE).setUpdate(update).build());
    }
}
