package io.slipway.cli.service;

import picocli.CommandLine.ParentCommand;

/** The commands about one kind of part of a service, such as its plans. */
class PartCommand {
    @ParentCommand
    private ServiceCommand service = new ServiceCommand();

    /** The service as the user has named it. */
    final String name() {
        return service.name();
    }
}
