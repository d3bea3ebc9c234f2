/**
 * Converts the classes of users that are no records: beans, whose properties Jackson finds, Kotlin's classes, and the
 * data objects of Vert.x. Start at {@code BeanConversion}.
 */
package io.holdfast.model.binding.beans;
