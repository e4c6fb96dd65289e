package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.ServicePlan;
import io.slipway.client.StatefulService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change a plan that was started. */
final class PlanChanges {
    private PlanChanges() {}

    /** What they have in common. */
    abstract static class Change extends PartCall {
        private final String command;

        @Parameters(paramLabel = "PLAN", description = "Name of the plan.")
        private String plan = "";

        @Option(names = "--phase", paramLabel = "PHASE", description = "Only this phase.")
        private String phase = "";

        Change(Context context, String command) {
            super(context);
            this.command = command;
        }

        String step(ServicePlan present) {
            return "";
        }

        String phase(ServicePlan present) {
            return phase;
        }

        @Override
        String notFound() {
            return "the plan '" + plan + "' of " + name() + " was never started, or has no such phase or step";
        }

        @Override
        final void run(StatefulService service) {
            ServicePlan present = service.plan(plan);
            service.change(plan, command, phase(present), step(present));
            print(plan, service.plan(plan));
        }
    }

    /** A change of one step: the named one, or the one that has failed. */
    abstract static class StepChange extends Change {
        @Option(
                names = "--step",
                paramLabel = "STEP",
                description = "Name of the step, such as kafka-0:[restart]. Default: the one that has failed.")
        private String step = "";

        StepChange(Context context, String command) {
            super(context, command);
        }

        @Override
        String step(ServicePlan present) {
            return step.isEmpty() ? find(present, false) : step;
        }

        @Override
        String phase(ServicePlan present) {
            String named = super.phase(present);
            return named.isEmpty() ? find(present, true) : named;
        }

        private String find(ServicePlan plan, boolean wantsPhase) {
            for (ServicePlan.Phase phase : plan.phases()) {
                for (ServicePlan.Step each : phase.steps()) {
                    boolean fits = step.isEmpty()
                            ? each.status() == ServicePlan.Status.ERROR
                            : each.name().equals(step);
                    if (fits) {
                        return wantsPhase ? phase.id() : each.id();
                    }
                }
            }
            throw new CommandException(
                    step.isEmpty()
                            ? "no step of the plan has failed; name one with --step."
                            : "the plan has no step '" + step + "'.");
        }
    }

    @Command(
            name = "stop",
            customSynopsis = "slipway service SERVICE plan stop [OPTIONS] PLAN",
            description = "Ends a plan. A node that is being restarted still starts again.",
            footer = {"%nExamples:", "  slipway service kafka plan stop restart"})
    static final class Stop extends Change {
        Stop(Context context) {
            super(context, "stop");
        }
    }

    @Command(
            name = "pause",
            customSynopsis = "slipway service SERVICE plan pause [OPTIONS] PLAN",
            description = "Pauses a plan: steps that run go on, and no other one starts.",
            footer = {"%nExamples:", "  slipway service kafka plan pause restart"})
    static final class Pause extends Change {
        Pause(Context context) {
            super(context, "interrupt");
        }
    }

    @Command(
            name = "resume",
            customSynopsis = "slipway service SERVICE plan resume [OPTIONS] PLAN",
            description = "Continues a plan that is paused or waits for your confirmation.",
            footer = {"%nExamples:", "  slipway service kafka plan resume restart"})
    static final class Resume extends Change {
        Resume(Context context) {
            super(context, "continue");
        }
    }

    @Command(
            name = "retry",
            customSynopsis = "slipway service SERVICE plan retry [OPTIONS] PLAN",
            description = "Repeats a step, by default the one that has failed.",
            footer = {
                "%nExamples:",
                "  slipway service kafka plan retry upgrade",
                "  slipway service kafka plan retry restart --step 'kafka-0:[restart]'"
            })
    static final class Retry extends StepChange {
        Retry(Context context) {
            super(context, "restart");
        }
    }

    @Command(
            name = "skip",
            customSynopsis = "slipway service SERVICE plan skip [OPTIONS] PLAN",
            description = "Counts a step as complete, by default the one that has failed.",
            footer = {"%nExamples:", "  slipway service kafka plan skip restart --step 'kafka-0:[restart]'"})
    static final class Skip extends StepChange {
        Skip(Context context) {
            super(context, "forceComplete");
        }
    }
}
