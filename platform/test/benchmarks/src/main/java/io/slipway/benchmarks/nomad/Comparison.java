package io.slipway.benchmarks.nomad;

import io.slipway.benchmarks.Arguments;
import io.slipway.benchmarks.Result;
import io.slipway.benchmarks.nomad.Round.Figure;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Slipway and Nomad take turns at a {@link Round}, and at being the first. The results are medians of the rounds.
 * The {@link Writes} follow; with {@code --writes} only they are measured.
 *
 * <p>Arguments: {@code [--json] [--writes] [rounds (3)] [tasks (100)]}; environment: {@code SLIPWAY_ROOT}, the
 * checkout.
 */
public final class Comparison {
    private Comparison() {}

    /** Runs it. After a failure the folder with the output of the servers stays. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(arguments));
        boolean onlyWrites = words.remove("--writes");
        Arguments given = Arguments.of(words.toArray(String[]::new), 3, 100);
        // A distribution, as users have it: the launcher of a checkout looks for changed sources at each start.
        Path launcher = Path.of(System.getenv("SLIPWAY_ROOT"), "distribution/target/builds/current/bin/slipway");
        List<Contender> contenders = List.of(new Slipway(launcher.toString()), new Nomad());
        Path folder = Files.createTempDirectory("slipway-benchmark");
        if (!onlyWrites) {
            compareRounds(contenders, folder, given);
        }
        new Writes(contenders).run(folder.resolve("writes")).forEach(result -> result.print(given.json()));
        unmountBelow(folder);
        FileTree.delete(folder);
    }

    private static void compareRounds(List<Contender> contenders, Path folder, Arguments given)
            throws IOException, InterruptedException {
        List<List<Map<Figure, Double>>> rounds = List.of(new ArrayList<>(), new ArrayList<>());

        for (int round = 0; round < given.number(0); round++) {
            for (int which : List.of(round % 2, 1 - round % 2)) {
                Contender contender = contenders.get(which);
                Map<Figure, Double> figures =
                        new Round(contender, folder.resolve(contender.name() + round)).run(given.number(1));
                rounds.get(which).add(figures);
                System.out.printf("round %d, %s: %s%n", round + 1, contender.name(), text(figures));
            }
        }
        for (Figure figure : Figure.values()) {
            new Result(name(figure), median(rounds.get(0), figure), figure.unit, "Nomad", median(rounds.get(1), figure))
                    .print(given.json());
        }
    }

    /** Nomad leaves a file system for the secrets of each task. */
    private static void unmountBelow(Path folder) throws IOException, InterruptedException {
        for (String mount : Files.readAllLines(Path.of("/proc/self/mounts"))) {
            String place = mount.split(" ", -1)[1];
            if (Path.of(place).startsWith(folder)) {
                new ProcessBuilder("umount", place).inheritIO().start().waitFor();
            }
        }
    }

    private static String name(Figure figure) {
        return figure.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String text(Map<Figure, Double> figures) {
        return figures.entrySet().stream()
                .map(one -> String.format(Locale.ROOT, "%s %.1f", name(one.getKey()), one.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static double median(List<Map<Figure, Double>> rounds, Figure figure) {
        return Result.median(rounds.stream()
                .mapToDouble(round -> round.getOrDefault(figure, Double.NaN))
                .toArray());
    }
}
