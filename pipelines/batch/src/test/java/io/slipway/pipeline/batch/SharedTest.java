package io.slipway.pipeline.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedTest {
    @Test
    void closesAConnectionAWhileAfterItsLastUser() {
        AtomicInteger opened = new AtomicInteger();
        List<Integer> closed = new ArrayList<>();
        List<Runnable> later = new ArrayList<>();
        Shared<String, Integer> shared = new Shared<>(address -> opened.incrementAndGet(), closed::add, later::add);

        assertThat(Stream.of("a", "a", "b").map(address -> shared.use(address, Object::toString)))
                .containsExactly("1", "1", "2");
        later.get(0).run();
        assertThat(closed).isEmpty();
        later.get(1).run();
        assertThat(closed).containsExactly(1);
        assertThat(shared.<String>use("a", Object::toString)).isEqualTo("3");
    }
}
