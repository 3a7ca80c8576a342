<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>AclDialog</name>
    <message numerus="yes">
        <source>The %n znode(s) below will lose the ACLs that they have, also stricter ones. They are changed one after the other, up to the first refusal, and nothing takes that back.</source>
        <translation>
            <numerusform>The %n znode below will lose the ACL that it has, also a stricter one, and nothing takes that back.</numerusform>
            <numerusform>The %n znodes below will lose the ACLs that they have, also stricter ones. They are changed one after the other, up to the first refusal, and nothing takes that back.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Replace the ACLs of the %n znode(s) &amp;below it, too</source>
        <translation>
            <numerusform>Replace the ACL of the %n znode &amp;below it, too</numerusform>
            <numerusform>Replace the ACLs of the %n znodes &amp;below it, too</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>AddressBar</name>
    <message numerus="yes">
        <source>%n program(s) connected</source>
        <translation>
            <numerusform>%n program connected</numerusform>
            <numerusform>%n programs connected</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BandText</name>
    <message numerus="yes">
        <source>%n write(s)</source>
        <translation>
            <numerusform>%n write</numerusform>
            <numerusform>%n writes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n node</numerusform>
            <numerusform>%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n session(s) lost</source>
        <translation>
            <numerusform>session lost</numerusform>
            <numerusform>%n sessions lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n refused</source>
        <translation>
            <numerusform>%n refused</numerusform>
            <numerusform>%n refused</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CallTexts</name>
    <message numerus="yes">
        <source>%n part(s)</source>
        <translation>
            <numerusform>%n part</numerusform>
            <numerusform>%n parts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n name(s)</source>
        <translation>
            <numerusform>%n name</numerusform>
            <numerusform>%n names</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Captions</name>
    <message numerus="yes">
        <source>%n message(s) lost</source>
        <translation>
            <numerusform>A message is lost</numerusform>
            <numerusform>%n messages are lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) come twice</source>
        <translation>
            <numerusform>A message comes twice</numerusform>
            <numerusform>%n messages come twice</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) of it are not decided: each may survive or be dropped.</source>
        <translation>
            <numerusform>%n write of it is not decided: it may survive or be dropped.</numerusform>
            <numerusform>%n writes of it are not decided: each may survive or be dropped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) have no answer: unknown, not failed.</source>
        <translation>
            <numerusform>%n write has no answer: unknown, not failed.</numerusform>
            <numerusform>%n writes have no answer: unknown, not failed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n link(s) are cut</source>
        <translation>
            <numerusform>%n link is cut</numerusform>
            <numerusform>%n links are cut</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n link(s) work again</source>
        <translation>
            <numerusform>%n link works again</numerusform>
            <numerusform>%n links work again</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n undecided write(s) came with it and are committed now.</source>
        <translation>
            <numerusform>%n undecided write came with it and is committed now.</numerusform>
            <numerusform>%n undecided writes came with it and are committed now.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n undecided write(s) are not in it and will be dropped.</source>
        <translation>
            <numerusform>%n undecided write is not in it and will be dropped.</numerusform>
            <numerusform>%n undecided writes are not in it and will be dropped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Node %1, its leader, sends it %n write(s) (DIFF).</source>
        <translation>
            <numerusform>Node %1, its leader, sends it %n write (DIFF).</numerusform>
            <numerusform>Node %1, its leader, sends it %n writes (DIFF).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) committed</source>
        <translation>
            <numerusform>%n write committed</numerusform>
            <numerusform>%n writes committed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) may or may not be done.</source>
        <translation>
            <numerusform>The write may or may not be done.</numerusform>
            <numerusform>%n writes may or may not be done.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) have left</source>
        <translation>
            <numerusform>%n client has left</numerusform>
            <numerusform>%n clients have left</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ephemeral znode(s) went with it: %1.</source>
        <translation>
            <numerusform>%n ephemeral znode went with it: %1.</numerusform>
            <numerusform>%n ephemeral znodes went with it: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) are now at other nodes</source>
        <translation>
            <numerusform>%n client is now at another node</numerusform>
            <numerusform>%n clients are now at other nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) are told (%1).</source>
        <translation>
            <numerusform>%n client is told (%1).</numerusform>
            <numerusform>%n clients are told (%1).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) have lost their sessions</source>
        <translation>
            <numerusform>%n client has lost its session</numerusform>
            <numerusform>%n clients have lost their sessions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CardWords</name>
    <message numerus="yes">
        <source>read %1: %n write(s) old</source>
        <translation>
            <numerusform>read %1: %n write old</numerusform>
            <numerusform>read %1: %n writes old</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ChallengeBox</name>
    <message numerus="yes">
        <source>The shortest known way takes %n move(s):</source>
        <translation>
            <numerusform>The shortest known way takes %n move:</numerusform>
            <numerusform>The shortest known way takes %n moves:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1. After that, %n more move(s).</source>
        <translation>
            <numerusform>%1. After that, %n more move.</numerusform>
            <numerusform>%1. After that, %n more moves.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A value is chosen. You have delivered %n message(s).</source>
        <translation>
            <numerusform>A value is chosen. You have delivered %n message.</numerusform>
            <numerusform>A value is chosen. You have delivered %n messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) delivered, and nothing is chosen.</source>
        <translation>
            <numerusform>%n message delivered, and nothing is chosen.</numerusform>
            <numerusform>%n messages delivered, and nothing is chosen.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ClientFaults</name>
    <message numerus="yes">
        <source>%n fault(s)</source>
        <translation>
            <numerusform>%n fault</numerusform>
            <numerusform>%n faults</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CompareWords</name>
    <message numerus="yes">
        <source>%1 has %n confirmed write(s) at risk</source>
        <translation>
            <numerusform>%1 has %n confirmed write at risk</numerusform>
            <numerusform>%1 has %n confirmed writes at risk</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n fault(s)</source>
        <translation>
            <numerusform>%n fault</numerusform>
            <numerusform>%n faults</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has lost %n confirmed write(s)</source>
        <translation>
            <numerusform>%1 has lost %n confirmed write</numerusform>
            <numerusform>%1 has lost %n confirmed writes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes each</source>
        <translation>
            <numerusform>%n node each</numerusform>
            <numerusform>%n nodes each</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n time(s) clients found several, as %1</source>
        <translation>
            <numerusform>%n time clients found several, as %1</numerusform>
            <numerusform>%n times clients found several, as %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has lost %n confirmed write(s) to the other side</source>
        <translation>
            <numerusform>%1 has lost %n confirmed write to the other side</numerusform>
            <numerusform>%1 has lost %n confirmed writes to the other side</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ConfigScene</name>
    <message numerus="yes">
        <source>%n client(s) have it</source>
        <translation>
            <numerusform>%n client has it</numerusform>
            <numerusform>%n clients have it</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DataReading</name>
    <message numerus="yes">
        <source>… %n more byte(s)</source>
        <translation>
            <numerusform>… %n more byte</numerusform>
            <numerusform>… %n more bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DeleteDialog</name>
    <message numerus="yes">
        <source>%1 and %n more znode(s)</source>
        <translation>
            <numerusform>%1 and %n more znode</numerusform>
            <numerusform>%1 and %n more znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %1 and the %n znode(s) below?</source>
        <translation>
            <numerusform>Delete %1 and the %n znode below?</numerusform>
            <numerusform>Delete %1 and the %n znodes below?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>They are too many to go at once: %n transaction(s), children first. It stops at the first refusal, and what is deleted by then stays deleted.</source>
        <translation>
            <numerusform>They are too many to go at once: %n transaction, children first. It stops at the first refusal, and what is deleted by then stays deleted.</numerusform>
            <numerusform>They are too many to go at once: %n transactions, children first. It stops at the first refusal, and what is deleted by then stays deleted.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EnsembleForm</name>
    <message numerus="yes">
        <source>%1: no room below 65536 for %n node(s).</source>
        <translation>
            <numerusform>%1: no room below 65536 for %n node.</numerusform>
            <numerusform>%1: no room below 65536 for %n nodes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EnsembleRow</name>
    <message numerus="yes">
        <source>%n fault(s) are active</source>
        <translation>
            <numerusform>%n fault is active</numerusform>
            <numerusform>%n faults are active</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EnsembleSketch</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EntryModel</name>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n step</numerusform>
            <numerusform>%n steps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EventLogModel</name>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (and %n more)</numerusform>
            <numerusform>%1 (and %n more)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FaultPanel</name>
    <message numerus="yes">
        <source>The disk of %1 takes %n time(s) as long for a sync</source>
        <translation>
            <numerusform>The disk of %1 takes %n time as long for a sync</numerusform>
            <numerusform>The disk of %1 takes %n times as long for a sync</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more link(s) are cut</source>
        <translation>
            <numerusform>%1, and %n more link is cut</numerusform>
            <numerusform>%1, and %n more links are cut</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FutureChoice</name>
    <message numerus="yes">
        <source>This scenario has %n futures, which begin alike. Which one shall be played?</source>
        <translation>
            <numerusform>This scenario has one future. Shall it be played?</numerusform>
            <numerusform>This scenario has %n futures, which begin alike. Which one shall be played?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>HistoryView</name>
    <message numerus="yes">
        <source>%n change(s) so far…</source>
        <translation>
            <numerusform>%n change so far…</numerusform>
            <numerusform>%n changes so far…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n change(s)</source>
        <translation>
            <numerusform>%n change</numerusform>
            <numerusform>%n changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ImportDialog</name>
    <message numerus="yes">
        <source>Creates %1, overwrites %2, leaves %3 as they are; %n request(s), and it stops at the first refusal.</source>
        <translation>
            <numerusform>Creates %1, overwrites %2, leaves %3 as they are; %n request, and it stops at the first refusal.</numerusform>
            <numerusform>Creates %1, overwrites %2, leaves %3 as they are; %n requests, and it stops at the first refusal.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) of %1, as of zxid %2</source>
        <translation>
            <numerusform>%n znode of %1, as of zxid %2</numerusform>
            <numerusform>%n znodes of %1, as of zxid %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>InboxModel</name>
    <message numerus="yes">
        <source>%n message(s)</source>
        <translation>
            <numerusform>%n message</numerusform>
            <numerusform>%n messages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n timer(s)</source>
        <translation>
            <numerusform>%n timer</numerusform>
            <numerusform>%n timers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LampsPanel</name>
    <message numerus="yes">
        <source>%n not tested yet</source>
        <translation>
            <numerusform>%n not tested yet</numerusform>
            <numerusform>%n not tested yet</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LessonList</name>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n step</numerusform>
            <numerusform>%n steps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>LockScene</name>
    <message numerus="yes">
        <source>%n client(s) were told that a place is free</source>
        <translation>
            <numerusform>%n client was told that a place is free</numerusform>
            <numerusform>%n clients were told that a place is free</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MainWindow</name>
    <message numerus="yes">
        <source>This is the first of %n futures in the file. File &gt; Open lets you choose.</source>
        <translation>
            <numerusform>This is the only future in the file.</numerusform>
            <numerusform>This is the first of %n futures in the file. File &gt; Open lets you choose.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MergeDialog</name>
    <message numerus="yes">
        <source>⚠ %n conflict(s), from line %1 on: you both changed the same lines. The text on the left has yours there, so saving it undoes their change of those lines.</source>
        <translation>
            <numerusform>⚠ %n conflict, from line %1 on: you both changed the same lines. The text on the left has yours there, so saving it undoes their change of those lines.</numerusform>
            <numerusform>⚠ %n conflicts, from line %1 on: you both changed the same lines. The text on the left has yours there, so saving it undoes their change of those lines.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MessageCards</name>
    <message numerus="yes">
        <source>%n more message(s): see the Inbox</source>
        <translation>
            <numerusform>%n more message: see the Inbox</numerusform>
            <numerusform>%n more messages: see the Inbox</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>NetworkShapes</name>
    <message numerus="yes">
        <source>It takes %n node(s).</source>
        <translation>
            <numerusform>It takes %n node.</numerusform>
            <numerusform>It takes %n nodes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Paxos</name>
    <message numerus="yes">
        <source>%1 is chosen, and %n node(s) know it</source>
        <translation>
            <numerusform>%1 is chosen, and %n node knows it</numerusform>
            <numerusform>%1 is chosen, and %n nodes know it</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PaxosCaptions</name>
    <message numerus="yes">
        <source>%n link(s) are cut</source>
        <translation>
            <numerusform>%n link is cut</numerusform>
            <numerusform>%n links are cut</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n link(s) work again</source>
        <translation>
            <numerusform>%n link works again</numerusform>
            <numerusform>%n links work again</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) lost</source>
        <translation>
            <numerusform>%n message lost</numerusform>
            <numerusform>%n messages lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) come twice</source>
        <translation>
            <numerusform>%n message comes twice</numerusform>
            <numerusform>%n messages come twice</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 may propose a value after %n more promise(s).</source>
        <translation>
            <numerusform>%1 may propose a value after %n more promise.</numerusform>
            <numerusform>%1 may propose a value after %n more promises.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ballot(s) in a row chose nothing: the proposers overtake each other. That is safe, but may go on for ever.</source>
        <translation>
            <numerusform>%n ballot chose nothing: the proposers overtake each other. That is safe, but may go on for ever.</numerusform>
            <numerusform>%n ballots in a row chose nothing: the proposers overtake each other. That is safe, but may go on for ever.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It is chosen as soon as %n more acceptor(s) accept it in this ballot.</source>
        <translation>
            <numerusform>It is chosen as soon as %n more acceptor accepts it in this ballot.</numerusform>
            <numerusform>It is chosen as soon as %n more acceptors accept it in this ballot.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PaxosInbox</name>
    <message numerus="yes">
        <source>%n message(s) under way</source>
        <translation>
            <numerusform>%n message under way</numerusform>
            <numerusform>%n messages under way</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PaxosScene</name>
    <message numerus="yes">
        <source>promised by %1; %n more needed</source>
        <translation>
            <numerusform>promised by %1; %n more needed</numerusform>
            <numerusform>promised by %1; %n more needed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>accepted by %1; %n more needed</source>
        <translation>
            <numerusform>accepted by %1; %n more needed</numerusform>
            <numerusform>accepted by %1; %n more needed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PlotView</name>
    <message numerus="yes">
        <source>%n network cut(s)</source>
        <translation>
            <numerusform>%n network cut</numerusform>
            <numerusform>%n network cuts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RecipePage</name>
    <message numerus="yes">
        <source>Time stands still, and %n client(s) are on their way.</source>
        <translation>
            <numerusform>Time stands still, and %n client is on its way.</numerusform>
            <numerusform>Time stands still, and %n clients are on their way.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RegistryScene</name>
    <message numerus="yes">
        <source>Knows all %n service(s).</source>
        <translation>
            <numerusform>Knows the only service.</numerusform>
            <numerusform>Knows all %n services.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ReplicaBar</name>
    <message numerus="yes">
        <source>%n znode(s) differ between the two nodes</source>
        <translation>
            <numerusform>%n znode differs between the two nodes</numerusform>
            <numerusform>%n znodes differ between the two nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RunFiles</name>
    <message numerus="yes">
        <source>Exported: %n zoo.cfg file(s) in %1</source>
        <translation>
            <numerusform>Exported: %n zoo.cfg file in %1</numerusform>
            <numerusform>Exported: %n zoo.cfg files in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n program(s) still connected: %1.</source>
        <translation>
            <numerusform>%n program still connected: %1.</numerusform>
            <numerusform>%n programs still connected: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>SessionModel</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 and %n more</numerusform>
            <numerusform>%1 and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>SessionView</name>
    <message numerus="yes">
        <source>%n session(s); an ephemeral goes with its session, not with its connection.</source>
        <translation>
            <numerusform>%n session; an ephemeral goes with its session, not with its connection.</numerusform>
            <numerusform>%n sessions; an ephemeral goes with its session, not with its connection.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StartPage</name>
    <message numerus="yes">
        <source>%1 of %n lesson(s) done</source>
        <translation>
            <numerusform>%1 of %n lesson done</numerusform>
            <numerusform>%1 of %n lessons done</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lesson(s)</source>
        <translation>
            <numerusform>%n lesson</numerusform>
            <numerusform>%n lessons</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n film(s)</source>
        <translation>
            <numerusform>%n film</numerusform>
            <numerusform>%n films</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StatusSentence</name>
    <message numerus="yes">
        <source>Nobody can write: it takes %n node(s).</source>
        <translation>
            <numerusform>Nobody can write: it takes %n node.</numerusform>
            <numerusform>Nobody can write: it takes %n nodes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TargetDialog</name>
    <message numerus="yes">
        <source>%n znode(s) will move in one multi: all or nothing, with new zxids and versions.</source>
        <translation>
            <numerusform>%n znode will move in one multi: all or nothing, with new zxids and versions.</numerusform>
            <numerusform>%n znodes will move in one multi: all or nothing, with new zxids and versions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) will be created; ephemerals become persistent.</source>
        <translation>
            <numerusform>%n znode will be created; ephemerals become persistent.</numerusform>
            <numerusform>%n znodes will be created; ephemerals become persistent.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TraceZnodeSource</name>
    <message numerus="yes">
        <source>↓ %n below</source>
        <translation>
            <numerusform>↓ %n below</numerusform>
            <numerusform>↓ %n below</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Transport</name>
    <message numerus="yes">
        <source>&amp;%n virtual second(s) from now</source>
        <translation>
            <numerusform>&amp;%n virtual second from now</numerusform>
            <numerusform>&amp;%n virtual seconds from now</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TreePage</name>
    <message numerus="yes">
        <source>%1 of %n child(ren)</source>
        <translation>
            <numerusform>%1 of %n child</numerusform>
            <numerusform>%1 of %n children</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TxnWords</name>
    <message numerus="yes">
        <source>%1 has %n byte(s)</source>
        <translation>
            <numerusform>%1 has %n byte</numerusform>
            <numerusform>%1 has %n bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) in one</source>
        <translation>
            <numerusform>%n change in one</numerusform>
            <numerusform>%n changes in one</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UnsavedLine</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>WorldChip</name>
    <message numerus="yes">
        <source>Servers: ZAB, %n node(s)</source>
        <translation>
            <numerusform>Servers: ZAB, %n node</numerusform>
            <numerusform>Servers: ZAB, %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Lab: ZAB, %n node(s)</source>
        <translation>
            <numerusform>Lab: ZAB, %n node</numerusform>
            <numerusform>Lab: ZAB, %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A new Lab of &amp;%n node(s)</source>
        <translation>
            <numerusform>A new Lab of &amp;%n node</numerusform>
            <numerusform>A new Lab of &amp;%n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Lab: Paxos, %n node(s)</source>
        <translation>
            <numerusform>Lab: Paxos, %n node</numerusform>
            <numerusform>Lab: Paxos, %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Lab: AP store, %n node(s)</source>
        <translation>
            <numerusform>Lab: AP store, %n node</numerusform>
            <numerusform>Lab: AP store, %n nodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Lab: leaderless, %n node(s)</source>
        <translation>
            <numerusform>Lab: leaderless, %n node</numerusform>
            <numerusform>Lab: leaderless, %n nodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ZnodeActions</name>
    <message numerus="yes">
        <source>%n znode(s) exported to %1.</source>
        <translation>
            <numerusform>%n znode exported to %1.</numerusform>
            <numerusform>%n znodes exported to %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n byte(s) saved to %1.</source>
        <translation>
            <numerusform>%n byte saved to %1.</numerusform>
            <numerusform>%n bytes saved to %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) are on the clipboard; paste them in the window of any ensemble.</source>
        <translation>
            <numerusform>%n znode is on the clipboard; paste it in the window of any ensemble.</numerusform>
            <numerusform>%n znodes are on the clipboard; paste them in the window of any ensemble.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ZnodeText</name>
    <message numerus="yes">
        <source>%n byte(s)</source>
        <translation>
            <numerusform>%n byte</numerusform>
            <numerusform>%n bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n byte(s), version %1</source>
        <translation>
            <numerusform>%n byte, version %1</numerusform>
            <numerusform>%n bytes, version %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, changed %n time(s), last by %2</source>
        <translation>
            <numerusform>%1, changed %n time, last by %2</numerusform>
            <numerusform>%1, changed %n times, last by %2</numerusform>
        </translation>
    </message>
</context>
</TS>
