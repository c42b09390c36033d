// The syntax of Dedalus programs (docs/write/language.md).
//
// There is no rule for a whole program: dev.dedalus.syntax.StatementReader asks for one statement
// at a time, so an error costs one statement and the rest of the file is read all the same. It also
// reads what stands in braces: the statements of a component, the script of a test. A program is
//
//     header (statement)*              statement: declaration or ruleStatement, each ended by `.` or `;`,
//                                      which may be left out where the next statement begins
//
// One token decides everywhere, so reading takes linear time. Where more would be needed the grammar
// allows somewhat more than the language, and the classes that build the tree refuse the rest:
//   - a term alone as an item of a body must be a relation with its columns;
//   - `;`, `*` and `|` in an argument list belong to aggregates and to messages with rows;
//   - a comparison in parentheses is an item of a body of its own;
//   - only a name stands before a `:` in braces;
//   - `>` closes as many `set<` and `list<` as were opened.
//
// Reserved are only: in, not, notin, new, true, false, nobody. Every other keyword is also a name
// (rule `name`). A keyword that begins a declaration does so unless `(`, `{`, `@` or `::` follows:
// `table(x) :- ..` is a rule. After a declaration without `.` or `;` a word that continues it
// (until, init, key, keep, to, jitter) does continue it.
grammar Dedalus;

// These types depend on the neighbouring tokens: see dev.dedalus.syntax.ContextualTokens.
tokens { RELIABLE, OTHERWISE, WAITS, FIRED, SUM, LIMIT, MEMBER_DOT, BLOCK_BRACE }

header
  : PROGRAM name ( LEFT_PARENTHESIS ( parameter ( COMMA parameter )* )? RIGHT_PARENTHESIS )?
  ;

parameter
  : name COLON type ( BINDS term )? ( IN term RANGE term )?
  ;

declaration
  : typeAlias
  | constant
  | fact
  | function
  | channel
  | request
  | reply
  | table
  | timer
  | forget
  | deletion
  | update
  | conversion
  | include
  | peerRecovery
  | tableRole
  | tableKey
  | rename
  ;

typeAlias
  : TYPE relation BINDS type
  ;

constant
  : CONST relation BINDS term
  ;

fact
  : FACT relation LEFT_PARENTHESIS terms? RIGHT_PARENTHESIS
  ;

function
  : FUNCTION relation LEFT_PARENTHESIS inputs=columns? RIGHT_PARENTHESIS
    ARROW LEFT_PARENTHESIS results=columns? RIGHT_PARENTHESIS PURE?
  ;

channel
  : CHANNEL relation LEFT_PARENTHESIS batch=columns? ( BAR rows=columns )? RIGHT_PARENTHESIS
    MAY_REPEAT? shardKey? reliability?
  ;

reliability
  : RELIABLE
    ( BY both=keyColumns | FROM sender=keyColumns ( TO receiver=keyColumns )? | TO receiver=keyColumns )?
  ;

keyColumns
  : name
  | LEFT_PARENTHESIS name ( COMMA name )* RIGHT_PARENTHESIS
  ;

request
  : REQUEST relation LEFT_PARENTHESIS columns? RIGHT_PARENTHESIS ( shardKey | FROM_ALL_SHARDS )? target?
    ( ARROW answer ( COMMA answer )* )? EXEMPT_FROM_QUOTA?
  ;

answer
  : OTHERWISE? relation WAITS?
  ;

shardKey
  : SHARDED_BY name
  ;

target
  : TO ( ANY | ALL ) relation
  ;

reply
  : REPLY relation LEFT_PARENTHESIS single=columns? ( BAR rows=columns )? RIGHT_PARENTHESIS
    ( PER_SHARD LEFT_PARENTHESIS name ( COMMA name )* RIGHT_PARENTHESIS )? ( LIMIT limit=INTEGER )?
    ( STATUS status=INTEGER )?
  ;

table
  : TABLE relation LEFT_PARENTHESIS columns? RIGHT_PARENTHESIS tableClause*
  ;

tableClause
  : UNTIL atom
  | INIT row ( COMMA row )*
  | KEY LEFT_PARENTHESIS ( name ( COMMA name )* )? RIGHT_PARENTHESIS
  | keep
  | shardKey
  | STORES_ANSWERS
  | EXPIRES_AT expiry=name
  | FIRES_AT due=name
  | CHECK body
  ;

row
  : LEFT_PARENTHESIS terms? RIGHT_PARENTHESIS
  ;

keep
  : KEEP ( MAX | MIN ) LEFT_PARENTHESIS name RIGHT_PARENTHESIS
  ;

timer
  : TIMER relation
    ( EVERY period=duration ( JITTER jitter=duration )?
    | ( LEFT_PARENTHESIS terms? RIGHT_PARENTHESIS )? period=duration AFTER atom
    )
  ;

duration
  : INTEGER name
  ;

forget
  : FORGET atom NOW body
  ;

deletion
  : DELETE atom NEXT body
  ;

update
  : UPDATE relation fields NEXT body
  ;

conversion
  : CONVERTS relation LEFT_PARENTHESIS columns? RIGHT_PARENTHESIS TO atom ( NOW body )?
  ;

include
  : INCLUDE STRING ( AS name )?
  ;

peerRecovery
  : RECOVERS FROM PEERS ( AS relation )? merge?
  ;

tableRole
  : ( role=DURABLE | LOG role=( POSITION | START | TRANSFER | STATE | RESIZABLE ) ) relations
  ;

tableKey
  : LOG KEY relation LEFT_PARENTHESIS ( name ( COMMA name )* )? RIGHT_PARENTHESIS
  ;

rename
  : RENAMES former=relation TO current=relation ( WITH row )?
  ;

merge
  : BY MERGING merged=relation FROM peers=term ( AFTER CLEARING cleared=relation )?
  ;

// The script in braces follows: happenings, faults, rules, and the statements below.
testHead
  : TEST name ( LEFT_PARENTHESIS setting ( COMMA setting )* RIGHT_PARENTHESIS )?
  ;

setting
  : name BINDS term
  ;

// dev.dedalus.syntax.StatementReader knows a fault by its second word, which is a name, and a named
// client by the colon behind it.
fault
  : moment? ( ( CRASH | START ) members | ( LOSE | HEAL ) members TO members )
  ;

asked
  : moment? name COLON head ( TO members )?
  ;

// A request, or a rule: the class that builds the tree refuses what neither has.
happening
  : moment? head ( TO members | ( NOW | NEXT | SEND ) body )?
  ;

waiting
  : moment? WAIT duration?
  ;

generatedClients
  : moment? CLIENTS count=INTEGER SEND_WORD requests=INTEGER ONCE? OF atom ( COMMA atom )*
  ;

timedMode
  : TIMED
  ;

property
  : ( NEVER | EVENTUALLY NOT? ) happening
  ;

// The statements of the model follow in braces.
modelHead
  : LINEARIZABLE ( WITH REJECTIONS )? ( IGNORING relations )?
  ;

moment
  : AT INTEGER
  ;

members
  : name INTEGER?
  ;

// The statements in braces follow.
componentHead
  : ( COMPONENT | SERVICE ) role=relation ( LEFT_BRACKET instances=term RIGHT_BRACKET )? REPLICATED?
    ( SURVIVES survives=term )? ( KEEPS relations )? ( READY ready=relation )?
  ;

ruleStatement
  : head ( NOW | NEXT | SEND ) body
  ;

head
  : relation ( AT location )?
    ( LEFT_PARENTHESIS values=terms? ( BAR rows=terms )? RIGHT_PARENTHESIS | fields )
  ;

location
  : name
  | NOBODY
  | ANYTHING
  | parenthesised
  ;

body
  : item ( COMMA item )*
  ;

item
  : ( NEGATION | NOT | NOTIN ) ( NEW | FIRED )? atom
  | ( NEW | FIRED ) atom
  | term test?
  ;

// A relation with its columns.
atom
  : relation ( LEFT_PARENTHESIS values=terms? ( BAR rows=terms )? RIGHT_PARENTHESIS | fields )
  ;

// Columns by name.
fields
  : LEFT_BRACE values=entries? ( BAR rows=entries )? RIGHT_BRACE
  ;

entries
  : entry ( COMMA entry )*
  ;

// A column, a member of a record, or an element of a set.
entry
  : first=term ( COLON value=term )? ( ELSE fallback=term )?
  ;

// What makes an item of a body of a term.
test
  : ( EQUAL | NOT_EQUAL | LESS | LESS_OR_EQUAL | GREATER | GREATER_OR_EQUAL ) term
  | BINDS term
  | IN term ( RANGE term )?
  | ( NOTIN | NOT IN ) term
  ;

terms
  : argument ( COMMA argument )*
  ;

argument
  : value=term ( ELSE fallback=term )?
  ;

term
  : product ( ( PLUS | MINUS ) product )*
  ;

product
  : factor ( ( STAR | SLASH | PERCENT ) factor )*
  ;

factor
  : MINUS* primary
  ;

primary
  : INTEGER
  | BYTES
  | STRING
  | TRUE
  | FALSE
  | NOBODY
  | ANYTHING
  | parenthesised
  | LEFT_BRACE entries? RIGHT_BRACE
  | LEFT_BRACKET terms? RIGHT_BRACKET
  | relation ( arguments | fields | ( MEMBER_DOT name )+ )?
  ;

// A term, a tuple, or a comparison.
parenthesised
  : LEFT_PARENTHESIS term test? ( COMMA term )* RIGHT_PARENTHESIS
  ;

arguments
  : LEFT_PARENTHESIS ( STAR | values=terms )? ( SEMICOLON keys=terms )? ( BAR rows=terms )?
    RIGHT_PARENTHESIS
  ;

columns
  : column ( COMMA column )*
  ;

column
  : SUM? name COLON type ( BINDS value=term )? ( IN low=term RANGE high=term )?
  ;

type
  : ( opened+=( SET | LIST ) LESS )*
    ( word ( DOUBLE_COLON name )*
    | LEFT_PARENTHESIS type ( COMMA type )* RIGHT_PARENTHESIS
    | LEFT_BRACE columns RIGHT_BRACE
    )
    closed+=( GREATER | QUESTION_MARK )*
  ;

relations
  : relation ( COMMA relation )*
  ;

relation
  : name ( DOUBLE_COLON name )*
  ;

name
  : word
  | SET
  | LIST
  ;

word
  : IDENTIFIER
  | PROGRAM | TYPE | CONST | FACT | FUNCTION | CHANNEL | REQUEST | REPLY | TABLE | TIMER | FORGET
  | INCLUDE | TEST | COMPONENT | DURABLE | LOG | POSITION | TRANSFER | STATE
  | PURE | TO | ANY | ALL | UNTIL | INIT | KEY | KEEP | MAX | MIN | EVERY | JITTER | AFTER | AS
  | RECOVERS | FROM | PEERS | BY | MERGING | CLEARING | RENAMES | RESIZABLE
  | SURVIVES | KEEPS | READY | CRASH | START | LOSE | HEAL
  | WAIT | CLIENTS | SEND_WORD | ONCE | OF | TIMED | NEVER | EVENTUALLY | LINEARIZABLE | IGNORING
  | WITH | REJECTIONS | REPLICATED | DELETE | SERVICE | UPDATE | CONVERTS | ELSE | STATUS | CHECK
  ;

PROGRAM : 'program' ;
TYPE : 'type' ;
CONST : 'const' ;
FACT : 'fact' ;
FUNCTION : 'function' ;
CHANNEL : 'channel' ;
REQUEST : 'request' ;
REPLY : 'reply' ;
TABLE : 'table' ;
TIMER : 'timer' ;
FORGET : 'forget' ;
INCLUDE : 'include' ;
TEST : 'test' ;
COMPONENT : 'component' ;
RECOVERS : 'recovers' ;
DURABLE : 'durable' ;
LOG : 'log' ;
DELETE : 'delete' ;
SERVICE : 'service' ;
UPDATE : 'update' ;
CONVERTS : 'converts' ;

PURE : 'pure' ;
TO : 'to' ;
ANY : 'any' ;
ALL : 'all' ;
UNTIL : 'until' ;
INIT : 'init' ;
KEY : 'key' ;
KEEP : 'keep' ;
MAX : 'max' ;
MIN : 'min' ;
EVERY : 'every' ;
JITTER : 'jitter' ;
AFTER : 'after' ;
AS : 'as' ;
FROM : 'from' ;
PEERS : 'peers' ;
BY : 'by' ;
MERGING : 'merging' ;
CLEARING : 'clearing' ;
POSITION : 'position' ;
TRANSFER : 'transfer' ;
STATE : 'state' ;
RESIZABLE : 'resizable' ;
RENAMES : 'renames' ;
REPLICATED : 'replicated' ;
SURVIVES : 'survives' ;
KEEPS : 'keeps' ;
READY : 'ready' ;
CRASH : 'crash' ;
START : 'start' ;
LOSE : 'lose' ;
HEAL : 'heal' ;
WAIT : 'wait' ;
CLIENTS : 'clients' ;
SEND_WORD : 'send' ;
ONCE : 'once' ;
OF : 'of' ;
TIMED : 'timed' ;
NEVER : 'never' ;
EVENTUALLY : 'eventually' ;
LINEARIZABLE : 'linearizable' ;
IGNORING : 'ignoring' ;
WITH : 'with' ;
REJECTIONS : 'rejections' ;
ELSE : 'else' ;
STATUS : 'status' ;
CHECK : 'check' ;
LIST : 'list' ;
SET : 'set' ;

IN : 'in' ;
NOT : 'not' ;
NOTIN : 'notin' ;
NEW : 'new' ;
TRUE : 'true' ;
FALSE : 'false' ;
NOBODY : 'nobody' ;
ANYTHING : '_' ;

// One token each, so that a rule named `exempt`, `sharded`, `per` or `expires` can still follow a declaration
// that has no `;`.
EXEMPT_FROM_QUOTA : 'exempt' [ \t\r\n]+ 'from' [ \t\r\n]+ 'quota' ;
SHARDED_BY : 'sharded' [ \t\r\n]+ 'by' [ \t\r\n] ;
PER_SHARD : 'per' [ \t\r\n]+ 'shard' ;
STORES_ANSWERS : 'stores' [ \t]+ 'answers' ;
MAY_REPEAT : 'may' [ \t]+ 'repeat' ;
FROM_ALL_SHARDS : 'from' [ \t]+ 'all' [ \t]+ 'shards' ;
FIRES_AT : 'fires' [ \t]+ 'at' [ \t\r\n] ;
EXPIRES_AT : 'expires' [ \t]+ 'at' [ \t\r\n] ;

NOW : ':-' ;
NEXT : ':+' ;
SEND : ':~' ;
ARROW : '->' ;
DOUBLE_COLON : '::' ;
COLON : ':' ;
COMMA : ',' ;
SEMICOLON : ';' ;
RANGE : '..' ;
DOT : '.' ;
AT : '@' ;
BAR : '|' ;
QUESTION_MARK : '?' ;
LEFT_PARENTHESIS : '(' ;
RIGHT_PARENTHESIS : ')' ;
LEFT_BRACKET : '[' ;
RIGHT_BRACKET : ']' ;
LEFT_BRACE : '{' ;
RIGHT_BRACE : '}' ;
EQUAL : '==' ;
NOT_EQUAL : '!=' ;
LESS_OR_EQUAL : '<=' ;
LESS : '<' ;
GREATER_OR_EQUAL : '>=' ;
GREATER : '>' ;
BINDS : '=' ;
NEGATION : '!' ;
PLUS : '+' ;
MINUS : '-' ;
STAR : '*' ;
SLASH : '/' ;
PERCENT : '%' ;

IDENTIFIER : [A-Za-z_] [A-Za-z0-9_]* ;
BYTES : '0x' [0-9A-Fa-f]* ;
INTEGER : [0-9]+ ;
STRING : '"' ( ~["\\\u0000-\u001F] | '\\' ( ["\\/bfnrt] | 'u' HEX HEX HEX HEX ) )* '"' ;

SPACE : [ \t\r\n\f\uFEFF]+ -> skip ;
LINE_COMMENT : ( '//' | '#' ) ~[\r\n]* -> skip ;
COMMENT : '/*' ( ~'*' | '*'+ ~[*/] )* '*'+ '/' -> skip ;

// What follows stands in no rule: errors that have a message of their own.
FRACTION : [0-9]+ '.' [0-9]+ ;
UNKNOWN_ESCAPE : '"' ( ~["\\\r\n] | '\\' ~[\r\n] )* '"' ;
UNCLOSED_STRING : '"' ( ~["\\\r\n] | '\\' ~[\r\n] )* '\\'? ;
UNCLOSED_COMMENT : '/*' ( ~'*' | '*'+ ~[*/] )* '*'* ;
UNKNOWN_CHARACTER : . ;

fragment HEX : [0-9A-Fa-f] ;
