package io.slipway.agent.container.process;

import io.slipway.mesosapi.SubordinateIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The ids that a machine has given away, as the texts of its four databases. */
record MachineIds(String passwd, String group, String subuid, String subgid) {
    /** Blocks. */
    static MachineIds read() throws IOException {
        return new MachineIds(accounts("passwd"), accounts("group"), file("subuid"), file("subgid"));
    }

    private static String accounts(String database) throws IOException {
        Optional<String> all = TaskUsers.run("getent", database);
        return all.isPresent() ? all.get() : file(database);
    }

    private static String file(String name) throws IOException {
        Path file = Path.of("/etc", name);
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    }

    /** Who has one of these ids, in words. */
    Optional<String> ownerOf(SubordinateIds ids) {
        return Stream.of(
                        entries(passwd)
                                .filter(one -> ids.overlaps(number(one, 2), 1) || ids.overlaps(number(one, 3), 1))
                                .map(one -> "the user '" + one[0] + "'"),
                        entries(group)
                                .filter(one -> ids.overlaps(number(one, 2), 1))
                                .map(one -> "the group '" + one[0] + "'"),
                        ranges(subuid, ids).map(name -> "'" + name + "' in /etc/subuid"),
                        ranges(subgid, ids).map(name -> "'" + name + "' in /etc/subgid"))
                .flatMap(owners -> owners)
                .findFirst();
    }

    private static Stream<String> ranges(String text, SubordinateIds ids) {
        return entries(text)
                .filter(one -> ids.overlaps(number(one, 1), number(one, 2)))
                .map(one -> one[0]);
    }

    private static Stream<String[]> entries(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(":", -1));
    }

    /** 0 for what is no number. */
    private static long number(String[] fields, int index) {
        return index < fields.length && fields[index].matches("[0-9]{1,18}") ? Long.parseLong(fields[index]) : 0;
    }
}
