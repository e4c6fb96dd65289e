package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes.Volume;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows one volume. */
@Command(
        name = "show",
        description = "Shows where a volume is, how full it is, and which task uses it.",
        footer = {"%nExamples:", "  slipway volume show /shop/db", "  slipway volume show /kafka --instance 2"})
final class VolumeShow extends ApiCommand {
    @Mixin
    private final VolumeChoice choice = new VolumeChoice();

    VolumeShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Volume volume = choice.measured(client());
        if (json()) {
            terminal().json(volume.json());
            return;
        }
        line("Id", volume.id());
        line(
                "App",
                volume.app()
                        + volume.instance().map(index -> ", instance " + index).orElse(""));
        line("Name", String.join(", earlier ", volume.names()));
        line(
                "Users",
                volume.names().isEmpty() && volume.instance().isPresent() ? "" : String.join(", ", volume.users()));
        line("Path", volume.kind().equals("named") ? "" : volume.path());
        line("Engine", volume.engine().orElse(""));
        line("State", volume.state() + (volume.note().isEmpty() ? "" : ": " + volume.note()));
        line("Task", volume.task());
        line("Node", volume.host() + " (" + volume.agentId() + ")");
        line("Folder", volume.folder());
        line("Used", volume.usedBytes().map(VolumeList::bytes).orElse("not known"));
        line("Size", volume.sizeMb().map(mb -> VolumeList.bytes(mb << 20)).orElse(""));
        line(
                "Disk",
                volume.freeBytes().map(free -> VolumeList.bytes(free) + " free").orElse(""));
    }

    private void line(String name, String value) {
        if (!value.isEmpty()) {
            terminal().line("%-8s%s".formatted(name + ":", value));
        }
    }
}
