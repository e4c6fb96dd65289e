package io.slipway.membership;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.util.List;

/** Metrics of the members of the log. */
public final class LogMetrics {
    /** With their help texts. */
    public static final List<Meter> METERS = List.of(
            Meter.gauge("log.format.level", "Format level of the log."),
            Meter.gauge(
                    "log.format.latest",
                    "Highest format level of this release; above the level until an upgrade is finalized."),
            Meter.gauge("log.member.leads", "1 for the member of the log that leads, else 0.", "member"),
            Meter.gauge("log.member.index", "Index of the last entry that a member has.", "member"),
            Meter.gauge("log.member.lag", "Entries that a member is behind; only the leader knows.", "member"),
            Meter.gauge("log.member.silent.seconds", "How long ago a member answered the leader.", "member"));

    private LogMetrics() {}

    /** Shows the members of a log that has been started. */
    public static void register(Metrics metrics, RaftLog log) {
        metrics.declare(METERS);
        metrics.gauge("log.format.level", log::formatLevel);
        metrics.gauge("log.format.latest", () -> FormatLevel.LATEST);
        metrics.gauges(
                "log.member.leads",
                () -> samples(log, member -> member.role() == MemberStatus.Role.LEADER ? 1.0 : 0.0));
        metrics.gauges("log.member.index", () -> samples(log, member -> known(member.lastIndex())));
        metrics.gauges("log.member.lag", () -> samples(log, member -> known(member.lag())));
        metrics.gauges(
                "log.member.silent.seconds",
                () -> samples(log, member -> member.silentMs() < 0 ? Double.NaN : member.silentMs() / 1000.0));
    }

    private interface Reading {
        double of(MemberStatus member);
    }

    private static double known(long number) {
        return number < 0 ? Double.NaN : number;
    }

    private static List<Metrics.Sample> samples(RaftLog log, Reading reading) {
        return log.members().stream()
                .map(member -> Metrics.Sample.of(
                        reading.of(member), "member", member.member().id()))
                .toList();
    }
}
