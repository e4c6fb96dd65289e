package io.slipway.mesoswire;

import com.google.protobuf.Descriptors.Descriptor;

/** The messages that are the body of a request or a response, or a record of a stream. */
public enum MessageType {
    SCHEDULER_CALL,
    SCHEDULER_EVENT,
    EXECUTOR_CALL,
    EXECUTOR_EVENT,
    MASTER_CALL,
    MASTER_RESPONSE,
    MASTER_EVENT,
    AGENT_CALL,
    AGENT_RESPONSE,
    PROCESS_IO;

    /** Loads the classes of Mesos, which a cluster without protobuf clients never does. */
    Descriptor descriptor() {
        return switch (this) {
            case SCHEDULER_CALL -> org.apache.mesos.v1.scheduler.Protos.Call.getDescriptor();
            case SCHEDULER_EVENT -> org.apache.mesos.v1.scheduler.Protos.Event.getDescriptor();
            case EXECUTOR_CALL -> org.apache.mesos.v1.executor.Protos.Call.getDescriptor();
            case EXECUTOR_EVENT -> org.apache.mesos.v1.executor.Protos.Event.getDescriptor();
            case MASTER_CALL -> org.apache.mesos.v1.master.Protos.Call.getDescriptor();
            case MASTER_RESPONSE -> org.apache.mesos.v1.master.Protos.Response.getDescriptor();
            case MASTER_EVENT -> org.apache.mesos.v1.master.Protos.Event.getDescriptor();
            case AGENT_CALL -> org.apache.mesos.v1.agent.Protos.Call.getDescriptor();
            case PROCESS_IO -> org.apache.mesos.v1.agent.Protos.ProcessIO.getDescriptor();
            case AGENT_RESPONSE -> org.apache.mesos.v1.agent.Protos.Response.getDescriptor();
        };
    }
}
