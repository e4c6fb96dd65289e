package io.slipway.universe.sparkmanager;

import org.apache.spark.SparkContext;
import org.apache.spark.scheduler.ExternalClusterManager;
import org.apache.spark.scheduler.SchedulerBackend;
import org.apache.spark.scheduler.TaskScheduler;
import org.apache.spark.scheduler.TaskSchedulerImpl;

/**
 * Spark finds this class by {@code META-INF/services}. It serves masters such as {@code slipway://host:7070}. The form
 * {@code spark+slipway://host:7070} is for {@code spark-submit}, which refuses schemes that do not start with spark.
 */
public final class SlipwayClusterManager implements ExternalClusterManager {
    @Override
    public boolean canCreate(String master) {
        return ServiceAddresses.isMaster(master);
    }

    @Override
    public TaskScheduler createTaskScheduler(SparkContext context, String master) {
        Defaults.apply(context.conf());
        PySparkFiles.send(context);
        return new TaskSchedulerImpl(context);
    }

    @Override
    public SchedulerBackend createSchedulerBackend(SparkContext context, String master, TaskScheduler scheduler) {
        return new SlipwayBackend(context, (TaskSchedulerImpl) scheduler, ServiceClient.of(context.conf(), master));
    }

    @Override
    public void initialize(TaskScheduler scheduler, SchedulerBackend backend) {
        ((TaskSchedulerImpl) scheduler).initialize(backend);
    }
}
