/**
 * The intermediate representation of rules, and the translation of checked rules into it.
 *
 * <p>Start at {@link PlainRule}. {@link RuleTranslation} adds the translated rules to a {@link
 * RuleSet}, and {@link TickOrder} orders their evaluation within a tick. The reference evaluator
 * and the compiled engine both start from this representation.
 */
@NullMarked
package dev.dedalus.evaluate.ir;

import org.jspecify.annotations.NullMarked;
