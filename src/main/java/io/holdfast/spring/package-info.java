/**
 * The auto-configuration for Spring Boot, which {@code docs/spring.md} describes. Start at {@link
 * io.holdfast.spring.HoldfastAutoConfiguration}. {@code DurableBeans} turns each bean that is {@link
 * io.holdfast.spring.Durable} into a proxy and a {@code SharedVerticle}.
 *
 * <p>Only this package may use Spring, and no other package uses it. One jar serves Boot 3 and Boot 4, so a class that
 * only one of them has stays behind a condition.
 */
package io.holdfast.spring;
