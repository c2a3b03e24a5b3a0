package io.kay.internal.row.form;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks the generated accessor of a map whose keys are stored as {@linkplain ValueTexts texts}, and names their class. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface KeyedBy {

    Class<?> value();
}
