/**
 * Stores the fields of a user's instance as JSON, and gives them to a new instance. Start at {@code DurableFields}.
 * {@code docs/journal-format.md} describes the JSON.
 *
 * <p>The conversions of {@code model.binding} make values that other languages can use, and may lose what a value
 * cannot hold: classes, comparators, and which references lead to one object. Here <b>a copy is exact, or it is
 * refused</b> by the path of its field. No getter, setter or {@code equals} of the user runs while a state is written.
 *
 * <ul>
 *   <li>{@code FieldLayouts} gives each class its {@code FieldLayout}. The JDK's fields are closed, so its classes have
 *       tables: {@code JdkScalars}, {@code JdkHolders} and {@code JdkContainers}. Any other JDK class is refused.
 *   <li>{@code FactoryObjects} remembers what the factory has made. An object that is still in its field is restored
 *       in place, so it keeps its comparator, and whatever has captured it. {@code Dependencies} and functions are
 *       never stored: the state only says where the factory has put them. The same holds for
 *       {@code ContainerBeans}, unless {@code BeanData} finds data in one. Of the other {@code SpringProxies}, the
 *       target is stored.
 *   <li>An object that a call has made is restored without a constructor, unless the state lacks one of its fields.
 *       {@code NestedObjects} has those rules. {@code JdkAccess} keeps a record's checks and a map's eviction out.
 *   <li>Hash codes differ between JVMs, so each {@code Keyed} collection places its items when all is read. {@code
 *       LibraryTables} does that for libraries, and {@code TableContext} tells a writer where that is not possible.
 *   <li>{@code StaticConstants} keep their identity. {@code StoredClasses} finds a class by its name, and
 *       {@code Bounds} says whether its place admits it.
 *   <li>A field whose copy may differ, though the class may be right, is one of the {@code FieldDoubts}. It is refused
 *       until the {@code FieldChoice} declares it. {@code ClassDoubts} come from the class alone, {@code FactoryDoubts}
 *       from a new instance, and those of {@code UnstoredFields} from a call. A restore adds {@code FieldChanges} and
 *       {@code FactorySettings}. <b>What a write accepts, a restore by the same code must accept too</b>, or the
 *       refusal would come at a takeover.
 * </ul>
 */
package io.holdfast.model.fields;
