package io.slipway.deploy.apply;

import io.slipway.client.Folders;
import io.slipway.deploy.apply.kinds.ObjectKind;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.util.List;
import java.util.Optional;

/** The kinds of objects, in their usual order. */
record Kinds(List<ObjectKind> all) {
    /** Empty for a kind of a later release. */
    Optional<ObjectKind> find(Folders.Item item) {
        return ObjectType.of(item).map(this::of);
    }

    ObjectKind of(ObjectType type) {
        return all.stream().filter(one -> one.has(type)).findFirst().orElseThrow();
    }

    ObjectKind of(Declared object) {
        return of(object.type());
    }

    int rank(Declared object) {
        return all.indexOf(of(object));
    }
}
