package io.slipway.cli.apply;

import io.slipway.cli.apply.kinds.ObjectKind;
import io.slipway.cli.apply.source.Declared;
import java.util.List;
import java.util.Optional;

/** The kinds of objects, in their usual order. */
record Kinds(List<ObjectKind> all) {
    /** Empty for a kind of a later release. */
    Optional<ObjectKind> find(String kind) {
        return all.stream().filter(one -> one.has(kind)).findFirst();
    }

    ObjectKind of(Declared object) {
        return find(object.kind()).orElseThrow();
    }

    int rank(Declared object) {
        return all.indexOf(of(object));
    }
}
