package io.slipway.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides from the type of a record's component what a missing field means; see {@link JsonCodec}. */
final class MissingFields extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public JsonSetter.Value findSetterInfo(Annotated member) {
        JsonSetter.Value declared = super.findSetterInfo(member);
        if (declared.nonDefaultValueNulls() != null
                || !(member instanceof AnnotatedParameter parameter)
                || !parameter.getDeclaringClass().isRecord()
                || findUnwrappingNameTransformer(parameter) != null) {
            return declared;
        }
        RecordComponent component = parameter.getDeclaringClass().getRecordComponents()[parameter.getIndex()];
        if (component.getType().isPrimitive()
                || component.getType() == Optional.class
                || component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            return declared;
        }
        return declared.withValueNulls(parameter.getType().isContainerType() ? Nulls.AS_EMPTY : Nulls.FAIL);
    }
}
