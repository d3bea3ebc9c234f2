/** The declarations of the built-in types, and their options. {@link io.holdfast.types.BuiltInTypes} is the table. */
package io.holdfast.types;

/*
 * For those who change this package. These notes stay out of the published Javadoc.
 *
 * ADD A TYPE
 *
 * A type is an interface with @Operation methods, and a class that extends SharedObject (docs/plain-classes.md has an
 * example). Put the interface into types/ and the class into the sub-package of its subject, and add the type to
 * BuiltInTypes. If you add a sub-package, list it in pom.xml, so that it stays out of the Javadoc. Operations that all
 * objects have are in CommonOperations.
 *
 * The parameters of the constructor are the type's options. If an option may change later, mark it @Changeable, and
 * apply its new value in applyOptionsOf. If the object loses something and no caller is told, call reportDropped or
 * reportFailed, so that operators learn of the loss. Then write two kinds of tests:
 *
 * - a type test with ObjectKit. It needs no Vert.x, has a fake clock, and checks after every test that a replay gives
 *   the same state;
 * - contract cases (clients/contract/README.md). They run through every protocol, and through a network that breaks
 *   connections and repeats requests.
 *
 * CoverageTest lists types and operations without tests. OperationsPageTest generates docs/operations.md and
 * clients/types.json.
 */
