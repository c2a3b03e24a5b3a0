/**
 * How Java's types map to the few kinds that kay stores. A <i>form</i> says that a class is stored as another one, and
 * has the two functions between them. {@link io.kay.internal.row.form.JdkForms} lists those of the JDK, and
 * {@link io.kay.internal.row.form.ValueType} describes any type to the code that works by reflection.
 */
@NullMarked
package io.kay.internal.row.form;

import org.jspecify.annotations.NullMarked;
