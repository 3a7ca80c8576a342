<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>AclDialog</name>
    <message>
        <source>ACL of %1</source>
        <translation>%1 的 ACL</translation>
    </message>
    <message>
        <source>An ACL counts for this znode alone, not for those below it. The permission to delete is the parent&apos;s: whoever may delete there may delete this one.</source>
        <translation>ACL 只对该 znode 本身有效，不涵盖其下的 znode。删除权限归父节点管：谁可以在父节点下删除，谁就可以删除它。</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Entries of the ACL</source>
        <translation>ACL 条目</translation>
    </message>
    <message>
        <source>Scheme</source>
        <translation>方案</translation>
    </message>
    <message>
        <source>Identity</source>
        <translation>身份</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读</translation>
    </message>
    <message>
        <source>Write</source>
        <translation>写</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>&amp;Add entry</source>
        <translation>添加条目(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Remove entry</source>
        <translation>移除条目(&amp;R)</translation>
    </message>
    <message>
        <source>Read &amp;only</source>
        <translation>只读(&amp;O)</translation>
    </message>
    <message>
        <source>An ACL needs an entry at least.</source>
        <translation>ACL 至少需要一个条目。</translation>
    </message>
    <message>
        <source>Each entry needs a scheme - world, auth, digest or ip - and neither part may hold a comma.</source>
        <translation>每个条目都需要一个方案（world、auth、digest 或 ip），且方案和身份均不得含逗号。</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>Add to the A&amp;CL</source>
        <translation>加入 ACL(&amp;C)</translation>
    </message>
    <message>
        <source>The ACL gets the hash of the password</source>
        <translation>写入 ACL 的是密码的哈希值</translation>
    </message>
    <message>
        <source>The ACL names %1 with this password.</source>
        <translation>ACL 中有 %1，密码一致。</translation>
    </message>
    <message>
        <source>An entry lacks its identity: an address for ip, a user and a password for digest.</source>
        <translation>有条目缺少身份：ip 需要地址，digest 需要用户和密码。</translation>
    </message>
    <message>
        <source>⚠ Nobody may change this ACL any more: no entry has Admin.</source>
        <translation>⚠ 之后无人能修改此 ACL：没有条目具有管理权限。</translation>
    </message>
    <message>
        <source>Sign ou&amp;t</source>
        <translation>退出登录(&amp;T)</translation>
    </message>
    <message>
        <source>Only &amp;me</source>
        <translation>仅限我(&amp;M)</translation>
    </message>
    <message>
        <source>S&amp;ign in</source>
        <translation>登录(&amp;I)</translation>
    </message>
    <message>
        <source>What this window asks for, it asks as this user: %1</source>
        <translation>此窗口的请求都以该用户的身份发出：%1</translation>
    </message>
    <message>
        <source>Ends the session of this window&apos;s client; its ephemeral znodes go with it</source>
        <translation>结束此窗口客户端的会话；其临时节点随之消失</translation>
    </message>
    <message>
        <source>You are signed in as %1.</source>
        <translation>你已登录为 %1。</translation>
    </message>
    <message>
        <source>The ACL does not name %1.</source>
        <translation>此 ACL 中没有 %1。</translation>
    </message>
    <message>
        <source>Add this user to the ACL, or sign in, before you save.</source>
        <translation>保存之前，请先把该用户加入 ACL，或者登录。</translation>
    </message>
    <message>
        <source>The ACL stays as it is.</source>
        <translation>ACL 保持不变。</translation>
    </message>
    <message>
        <source>Not signed in.</source>
        <translation>尚未登录。</translation>
    </message>
    <message>
        <source>⚠ Sign in first: auth stands for the users who are signed in.</source>
        <translation>⚠ 请先登录：auth 代表已登录的用户。</translation>
    </message>
    <message>
        <source>⚠ You gave several passwords for one user, and auth lets each of them in. Only me takes the last.</source>
        <translation>⚠ 你为同一个用户输入过多个密码，auth 会让每个密码都能访问。“仅限我”只采用最后一个。</translation>
    </message>
    <message>
        <source>⚠ Everybody still gets in without a password. Remove the entry world, or take permissions from it.</source>
        <translation>⚠ 所有人仍然不用密码就能访问。请删除 world 条目，或减少它的权限。</translation>
    </message>
    <message>
        <source>⚠ This window may be locked out: it is not signed in as a user whom the ACL names.</source>
        <translation>⚠ 本窗口可能再也无法访问：它没有以 ACL 中的用户登录。</translation>
    </message>
    <message>
        <source>Lock this window out?</source>
        <translation>让本窗口无法访问？</translation>
    </message>
    <message>
        <source>⚠ Wrong password for %1: signing in works with any, but the ACL has another one.</source>
        <translation>⚠ %1 的密码不对：任何密码都能登录，但 ACL 中是另一个。</translation>
    </message>
    <message>
        <source>Only those whom the ACL names will get at this znode, and this window is not signed in as one of them. A mistyped password cannot be corrected afterwards.</source>
        <translation>只有 ACL 写明的用户才能访问这个 znode，而本窗口没有以其中任何一个登录。密码如果输错，事后无法更正。</translation>
    </message>
    <message>
        <source>Discard your changes to the ACL?</source>
        <translation>放弃你对 ACL 的更改？</translation>
    </message>
    <message>
        <source>⚠ Not saved: %1.</source>
        <translation>⚠ 未保存：%1。</translation>
    </message>
    <message>
        <source>⚠ Perhaps not saved: %1.</source>
        <translation>⚠ 可能未保存：%1。</translation>
    </message>
    <message>
        <source>%1 Save now replaces this ACL: %2</source>
        <translation>%1现在保存会替换这个 ACL：%2</translation>
    </message>
    <message>
        <source>Op&amp;en to all</source>
        <translation>对所有人开放(&amp;E)</translation>
    </message>
    <message>
        <source>the znode was deleted and created again meanwhile</source>
        <translation>这个 znode 在此期间被删除并重新创建</translation>
    </message>
    <message numerus="yes">
        <source>The %n znode(s) below will lose the ACLs that they have, also stricter ones. They are changed one after the other, up to the first refusal, and nothing takes that back.</source>
        <translation>
            <numerusform>其下的 %n 个 znode 将失去现有的 ACL，包括更严格的。它们会被逐个更改，遇到第一次拒绝即停止，且无法撤销。</numerusform>
        </translation>
    </message>
    <message>
        <source>Replace the ACLs below?</source>
        <translation>替换其下的 ACL？</translation>
    </message>
    <message numerus="yes">
        <source>Replace the ACLs of the %n znode(s) &amp;below it, too</source>
        <translation>
            <numerusform>同时替换其下 %n 个 znode 的 ACL(&amp;B)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>AddressBar</name>
    <message>
        <source>Your program connects to</source>
        <translation>你的程序连接到</translation>
    </message>
    <message>
        <source>not listening yet</source>
        <translation>尚未监听端口</translation>
    </message>
    <message>
        <source>Copy the connect string</source>
        <translation>复制连接串</translation>
    </message>
    <message>
        <source>No program is connected</source>
        <translation>没有程序连接</translation>
    </message>
    <message numerus="yes">
        <source>%n program(s) connected</source>
        <translation>
            <numerusform>已连接 %n 个程序</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>AttachWindow</name>
    <message>
        <source>&amp;Allow changes</source>
        <translation>允许修改(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Sign in...</source>
        <translation>登录(&amp;S)...</translation>
    </message>
    <message>
        <source>%1 - Quorumscope</source>
        <translation>%1 - Quorumscope</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Until this is on, nothing in this window changes the ensemble.</source>
        <translation>打开此项之前，此窗口不会对集群作任何修改。</translation>
    </message>
    <message>
        <source>Adds a user and a password to the session, for znodes with an ACL.</source>
        <translation>为会话添加用户名和密码，用于设有 ACL 的 znode。</translation>
    </message>
    <message>
        <source>&amp;Znodes</source>
        <translation>&amp;Znode</translation>
    </message>
    <message>
        <source>Cha&amp;rts</source>
        <translation>图表(&amp;R)</translation>
    </message>
    <message>
        <source>S&amp;essions</source>
        <translation>会话(&amp;E)</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>&amp;Signed in: %1</source>
        <translation>已登录(&amp;S)：%1</translation>
    </message>
    <message>
        <source>⚠ changes allowed</source>
        <translation>⚠ 允许修改</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>Close the window for %1? This is not saved yet, and will be lost: %2</source>
        <translation>关闭 %1 的窗口？以下内容尚未保存，将会丢失：%2</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
</context>
<context>
    <name>AwaitAside</name>
    <message>
        <source>Going through the znodes…</source>
        <translation>正在遍历 znode…</translation>
    </message>
</context>
<context>
    <name>BallotGrid</name>
    <message>
        <source>Votes of the acceptors, by ballot</source>
        <translation>各编号中接收者的投票</translation>
    </message>
    <message>
        <source>No ballot has begun. Each one will be a column here, each acceptor a row.</source>
        <translation>还没有开始编号。这里每个编号一列，每个接收者一行。</translation>
    </message>
    <message>
        <source>A row for each acceptor, a column for each ballot.</source>
        <translation>每个接收者一行，每个编号一列。</translation>
    </message>
</context>
<context>
    <name>BallotTable</name>
    <message>
        <source>promised</source>
        <translation>已承诺</translation>
    </message>
    <message>
        <source>Ballot %1 of %2 has no value yet.</source>
        <translation>%2 的编号 %1 还没有值。</translation>
    </message>
    <message>
        <source>Ballot %1 of %2: a quorum has accepted %3.</source>
        <translation>%2 的编号 %1：达到法定人数的接收者接受了 %3。</translation>
    </message>
    <message>
        <source>Ballot %1 of %2: no quorum has accepted %3.</source>
        <translation>%2 的编号 %1：接受 %3 的接收者不足法定人数。</translation>
    </message>
    <message>
        <source>%1 chosen</source>
        <comment>a ballot</comment>
        <translation>%1 已选定</translation>
    </message>
</context>
<context>
    <name>BandPainter</name>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
</context>
<context>
    <name>BandText</name>
    <message>
        <source>chosen: %1</source>
        <translation>选定 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n write(s)</source>
        <translation>
            <numerusform>%n 次写入</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 已删除</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>nodes %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>healed</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>links cut</source>
        <translation>多条链路已切断</translation>
    </message>
    <message>
        <source>link cut</source>
        <translation>链路切断</translation>
    </message>
    <message>
        <source>Split %1</source>
        <translation>分裂 %1</translation>
    </message>
    <message>
        <source>%1 crashed</source>
        <translation>%1 崩溃</translation>
    </message>
    <message>
        <source>%1 back</source>
        <translation>%1 重启</translation>
    </message>
    <message>
        <source>%1 frozen</source>
        <translation>%1 冻结</translation>
    </message>
    <message>
        <source>%1 goes on</source>
        <translation>%1 解冻</translation>
    </message>
    <message>
        <source>%1 slow</source>
        <translation>%1 变慢</translation>
    </message>
    <message>
        <source>mended</source>
        <translation>已修复</translation>
    </message>
    <message>
        <source>disk of %1</source>
        <translation>%1 的磁盘</translation>
    </message>
    <message>
        <source>clock of %1</source>
        <translation>%1 的时钟</translation>
    </message>
    <message>
        <source>messages held</source>
        <translation>消息拦截</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已放行</translation>
    </message>
    <message>
        <source>slow link</source>
        <translation>链路变慢</translation>
    </message>
    <message>
        <source>connection broken</source>
        <translation>连接断开</translation>
    </message>
    <message>
        <source>%1: connection broken</source>
        <comment>a client</comment>
        <translation>%1：连接断开</translation>
    </message>
    <message>
        <source>%1 cut off</source>
        <comment>a client</comment>
        <translation>%1 被切断</translation>
    </message>
    <message>
        <source>%1 delayed</source>
        <comment>a client</comment>
        <translation>%1 被延迟</translation>
    </message>
    <message>
        <source>%1 back</source>
        <comment>a client</comment>
        <translation>%1 恢复</translation>
    </message>
    <message numerus="yes">
        <source>%n session(s) lost</source>
        <translation>
            <numerusform>%n 个会话失效</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: session lost</source>
        <comment>a client</comment>
        <translation>%1：会话丢失</translation>
    </message>
    <message>
        <source>no quorum</source>
        <translation>未达法定人数</translation>
    </message>
    <message numerus="yes">
        <source>%n refused</source>
        <translation>
            <numerusform>%n 次被拒绝</numerusform>
        </translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>没有答复</translation>
    </message>
    <message>
        <source>ballot %1</source>
        <translation>编号 %1</translation>
    </message>
    <message>
        <source>no ballot yet</source>
        <translation>还没有编号</translation>
    </message>
    <message>
        <source>no leader is needed</source>
        <translation>不需要领导者</translation>
    </message>
    <message>
        <source>node %1 leads, epoch %2</source>
        <translation>节点 %1 领导，纪元 %2</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有领导者</translation>
    </message>
</context>
<context>
    <name>CallTexts</name>
    <message>
        <source>created</source>
        <translation>已创建</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>data changed</source>
        <translation>数据已更改</translation>
    </message>
    <message>
        <source>children changed</source>
        <translation>子节点已更改</translation>
    </message>
    <message>
        <source>no such znode</source>
        <translation>没有这个 znode</translation>
    </message>
    <message>
        <source>exists already</source>
        <translation>已经存在</translation>
    </message>
    <message>
        <source>another version</source>
        <translation>版本不符</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n part(s)</source>
        <translation>
            <numerusform>%n 个操作</numerusform>
        </translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message numerus="yes">
        <source>%n name(s)</source>
        <translation>
            <numerusform>%n 个名称</numerusform>
        </translation>
    </message>
    <message>
        <source>on its way, delayed</source>
        <translation>在途，被延迟</translation>
    </message>
    <message>
        <source>no answer yet</source>
        <translation>尚无应答</translation>
    </message>
    <message>
        <source>connection lost: unknown</source>
        <translation>连接丢失：结果未知</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>same session</source>
        <translation>会话延续</translation>
    </message>
    <message>
        <source>new session</source>
        <translation>新会话</translation>
    </message>
    <message>
        <source>refused, start it anew: %1</source>
        <translation>被拒绝，请重新启动它：%1</translation>
    </message>
    <message>
        <source>a program</source>
        <translation>某个程序</translation>
    </message>
    <message>
        <source>you broke it</source>
        <translation>你断开了它</translation>
    </message>
    <message>
        <source>the scenario broke it</source>
        <translation>场景断开了它</translation>
    </message>
    <message>
        <source>leader ends its session</source>
        <translation>领导者结束了它的会话</translation>
    </message>
    <message>
        <source>by a command</source>
        <translation>由命令结束</translation>
    </message>
    <message>
        <source>silent for too long</source>
        <translation>沉默太久</translation>
    </message>
    <message>
        <source>told: session expired</source>
        <translation>得知：会话已过期</translation>
    </message>
    <message>
        <source>it reaches all servers</source>
        <translation>能连通所有服务器</translation>
    </message>
    <message>
        <source>cut off from all servers</source>
        <translation>已与所有服务器切断</translation>
    </message>
    <message>
        <source>delayed by %1</source>
        <translation>延迟 %1</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <translation>已与 %1 切断</translation>
    </message>
    <message>
        <source>last ping over %1 ago</source>
        <translation>上次心跳已超过 %1</translation>
    </message>
    <message>
        <source>earlier try, given up</source>
        <translation>较早的尝试，已放弃</translation>
    </message>
    <message>
        <source>hung up; session lives on</source>
        <translation>已挂断；会话仍在</translation>
    </message>
    <message>
        <source>its network is healed</source>
        <translation>它的网络已恢复</translation>
    </message>
    <message>
        <source>a fault in its network</source>
        <translation>它的网络出现故障</translation>
    </message>
</context>
<context>
    <name>Captions</name>
    <message>
        <source>Messages go on</source>
        <translation>消息继续前进</translation>
    </message>
    <message>
        <source>It may show what never was committed, and miss what was.</source>
        <translation>它可能显示从未提交的内容，也可能缺少已提交的内容。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1↔%2</source>
        <translation>%1↔%2</translation>
    </message>
    <message>
        <source>%1→%2</source>
        <translation>%1→%2</translation>
    </message>
    <message>
        <source>%1 and others</source>
        <translation>%1 等</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>two sentences</comment>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>A link is slow</source>
        <translation>链路变慢</translation>
    </message>
    <message>
        <source>Agreement and order hold without timers; elections and sessions may not go on.</source>
        <translation>没有定时器，一致与次序仍然成立；选举和会话则可能停滞。</translation>
    </message>
    <message>
        <source>What it failed to keep does not come back by that.</source>
        <translation>它未能保存的内容不会因此恢复。</translation>
    </message>
    <message>
        <source>Messages wait on %1.</source>
        <translation>%1 上的消息在等待。</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) lost</source>
        <translation>
            <numerusform>丢失 %n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) come twice</source>
        <translation>
            <numerusform>%n 条消息重复到来</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is lost on %2.</source>
        <translation>%1 在 %2 上丢失。</translation>
    </message>
    <message>
        <source>%1 comes twice on %2.</source>
        <translation>%1 在 %2 上到来两次。</translation>
    </message>
    <message>
        <source>This is outside the model: ZAB counts on channels that keep order and break as a whole.</source>
        <translation>这超出模型：ZAB 依赖保持次序、要断就整体断开的通道。</translation>
    </message>
    <message>
        <source>Whole again: %1. Other links are still cut.</source>
        <translation>已恢复：%1。其他链路仍被切断。</translation>
    </message>
    <message>
        <source>Nothing of its own log is taken away.</source>
        <translation>它自己的日志没有任何内容被删去。</translation>
    </message>
    <message>
        <source>Committed without a quorum</source>
        <translation>没有法定人数的提交</translation>
    </message>
    <message>
        <source>Node %1 starts again</source>
        <translation>节点 %1 重新启动</translation>
    </message>
    <message>
        <source>A leader must bring it up to date before it takes writes.</source>
        <translation>领导者使它同步到最新之后，它才接受写入。</translation>
    </message>
    <message>
        <source>Node %1 is frozen</source>
        <translation>节点 %1 已冻结</translation>
    </message>
    <message>
        <source>It does nothing, and the others hear only silence.</source>
        <translation>它什么也不做，其他节点只听到沉默。</translation>
    </message>
    <message>
        <source>Node %1 runs again</source>
        <translation>节点 %1 继续运行</translation>
    </message>
    <message>
        <source>It may still believe what is over: reads there may be old.</source>
        <translation>它可能还相信已过去的事：在那里读到的可能是旧数据。</translation>
    </message>
    <message>
        <source>Messages are held</source>
        <translation>消息被拦截</translation>
    </message>
    <message>
        <source>Those on %1 wait until they are let go.</source>
        <translation>%1 上的消息等待放行。</translation>
    </message>
    <message>
        <source>Nothing holds those on %1 any more.</source>
        <translation>%1 上的消息不再被拦截。</translation>
    </message>
    <message>
        <source>Node %1 has crashed at its disk</source>
        <translation>节点 %1 因磁盘而崩溃</translation>
    </message>
    <message>
        <source>It cannot start from what the disk holds.</source>
        <translation>它无法依据磁盘上的内容启动。</translation>
    </message>
    <message>
        <source>It could not write what it must keep.</source>
        <translation>它无法写入必须保存的内容。</translation>
    </message>
    <message>
        <source>Node %1 serves reads only</source>
        <translation>节点 %1 只提供读取</translation>
    </message>
    <message>
        <source>It has no leader, and answers from what it has.</source>
        <translation>它没有领导者，按自己已有的内容应答。</translation>
    </message>
    <message>
        <source>The order within a connection is promised, but never how long a message takes.</source>
        <translation>承诺的只是同一连接内的次序，从不承诺消息要多久。</translation>
    </message>
    <message>
        <source>What waited arrives in its old order, unless its connection was closed.</source>
        <translation>等待的消息按原来的次序到达，除非其连接已关闭。</translation>
    </message>
    <message>
        <source>Node %1, the leader, has crashed</source>
        <translation>领导者节点 %1 已崩溃</translation>
    </message>
    <message>
        <source>Node %1 has crashed</source>
        <translation>节点 %1 已崩溃</translation>
    </message>
    <message>
        <source>The power of node %1 has failed</source>
        <translation>节点 %1 断电</translation>
    </message>
    <message>
        <source>What was not yet on its disk is gone.</source>
        <translation>尚未写入其磁盘的内容已丢失。</translation>
    </message>
    <message>
        <source>Its disk keeps what it had.</source>
        <translation>它的磁盘保留着原有内容。</translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) of it are not decided: each may survive or be dropped.</source>
        <translation>
            <numerusform>它有 %n 次写入未定：每次都可能保留，也可能被丢弃。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) have no answer: unknown, not failed.</source>
        <translation>
            <numerusform>%n 次写入没有答复：结果未知，并非失败。</numerusform>
        </translation>
    </message>
    <message>
        <source>Messages on %1 come late.</source>
        <translation>%1 上的消息迟到。</translation>
    </message>
    <message>
        <source>Late is not lost: agreement and order hold, only timeouts may run out.</source>
        <translation>迟到不是丢失：一致与次序不变，只是可能超时。</translation>
    </message>
    <message>
        <source>Timers of node %1 wait</source>
        <translation>节点 %1 的定时器等待</translation>
    </message>
    <message>
        <source>They run out only when they are told to.</source>
        <translation>它们只在得到命令时到期。</translation>
    </message>
    <message>
        <source>The clock of node %1 is wrong</source>
        <translation>节点 %1 的时钟不准</translation>
    </message>
    <message>
        <source>Sessions, TTLs and timeouts there go by it.</source>
        <translation>那里的会话、TTL 和超时都以它为准。</translation>
    </message>
    <message>
        <source>Agreement and order never depend on clocks.</source>
        <translation>一致与次序从不依赖时钟。</translation>
    </message>
    <message>
        <source>Node %1 is slow</source>
        <translation>节点 %1 变慢</translation>
    </message>
    <message>
        <source>It needs longer for each event.</source>
        <translation>它处理每个事件都更久。</translation>
    </message>
    <message>
        <source>A link is fast again</source>
        <translation>链路恢复速度</translation>
    </message>
    <message>
        <source>Messages on %1 take their usual time.</source>
        <translation>%1 上的消息恢复通常用时。</translation>
    </message>
    <message>
        <source>Timers of node %1 run again</source>
        <translation>节点 %1 的定时器恢复运行</translation>
    </message>
    <message>
        <source>They run out when they are due.</source>
        <translation>它们按时到期。</translation>
    </message>
    <message>
        <source>The clock of node %1 is right again</source>
        <translation>节点 %1 的时钟恢复准确</translation>
    </message>
    <message>
        <source>The disk of node %1 works again</source>
        <translation>节点 %1 的磁盘恢复正常</translation>
    </message>
    <message>
        <source>Node %1 is fast again</source>
        <translation>节点 %1 恢复速度</translation>
    </message>
    <message>
        <source>It needs no longer than usual.</source>
        <translation>它的用时恢复如常。</translation>
    </message>
    <message>
        <source>A node that cannot trust its disk ends.</source>
        <translation>无法信任磁盘的节点会自行结束。</translation>
    </message>
    <message>
        <source>It acknowledges nothing that is not on disk for good.</source>
        <translation>没有可靠写入磁盘的内容，它绝不确认。</translation>
    </message>
    <message>
        <source>Its acknowledgements wait for the disk.</source>
        <translation>它的确认要等磁盘。</translation>
    </message>
    <message>
        <source>The disk of node %1 is full</source>
        <translation>节点 %1 的磁盘已满</translation>
    </message>
    <message>
        <source>The disk of node %1 will fail</source>
        <translation>节点 %1 的磁盘即将出错</translation>
    </message>
    <message>
        <source>The disk of node %1 lies</source>
        <translation>节点 %1 的磁盘说谎</translation>
    </message>
    <message>
        <source>It says that it has kept what it has not.</source>
        <translation>它说已保存，其实没有。</translation>
    </message>
    <message>
        <source>This is outside the model: a power failure may lose acknowledged writes.</source>
        <translation>这超出模型：断电可能丢失已确认的写入。</translation>
    </message>
    <message>
        <source>The disk of node %1 is slow</source>
        <translation>节点 %1 的磁盘很慢</translation>
    </message>
    <message>
        <source>The disk of node %1 waits</source>
        <translation>节点 %1 的磁盘在等待</translation>
    </message>
    <message>
        <source>Node %1 can open no more files</source>
        <translation>节点 %1 无法再打开文件</translation>
    </message>
    <message>
        <source>The disk of node %1 writes in halves</source>
        <translation>节点 %1 的磁盘分两半写入</translation>
    </message>
    <message>
        <source>It takes half of each write first.</source>
        <translation>每次写入它先只接受一半。</translation>
    </message>
    <message>
        <source>Its checksum tells a write that was cut short from a whole one.</source>
        <translation>校验和能分辨写入是否完整。</translation>
    </message>
    <message>
        <source>The disk of node %1 is damaged</source>
        <translation>节点 %1 的磁盘受损</translation>
    </message>
    <message>
        <source>What it holds was changed.</source>
        <translation>它保存的内容被改动了。</translation>
    </message>
    <message>
        <source>Checksums tell: the node will not start on what it cannot trust.</source>
        <translation>校验和会发现：节点不会依据不可信的内容启动。</translation>
    </message>
    <message>
        <source>The disk of node %1 has lost data</source>
        <translation>节点 %1 的磁盘丢失数据</translation>
    </message>
    <message>
        <source>It had promised to keep them.</source>
        <translation>它承诺过会保存。</translation>
    </message>
    <message>
        <source>This is outside the model: where a quorum relied on it, committed writes may be lost.</source>
        <translation>这超出模型：若法定人数依赖过它，已提交的写入可能丢失。</translation>
    </message>
    <message numerus="yes">
        <source>%n link(s) are cut</source>
        <translation>
            <numerusform>%n 条链路被切断</numerusform>
        </translation>
    </message>
    <message>
        <source>Node %1 is cut off from %2</source>
        <translation>节点 %1 与 %2 断开</translation>
    </message>
    <message>
        <source>Nodes %1 are cut off from %2</source>
        <translation>节点 %1 与 %2 断开</translation>
    </message>
    <message>
        <source>No message passes between them.</source>
        <translation>它们之间没有消息能通过。</translation>
    </message>
    <message>
        <source>Every link works again</source>
        <translation>所有链路都已恢复</translation>
    </message>
    <message>
        <source>What waited arrives in its old order.</source>
        <translation>等待的消息按原来的次序到达。</translation>
    </message>
    <message numerus="yes">
        <source>%n link(s) work again</source>
        <translation>
            <numerusform>%n 条链路已恢复</numerusform>
        </translation>
    </message>
    <message>
        <source>Votes are sent again until there is a leader: an election only takes longer.</source>
        <translation>选出领导者之前会反复发送选票：选举只是更久。</translation>
    </message>
    <message>
        <source>Node %1 has started</source>
        <translation>节点 %1 已启动</translation>
    </message>
    <message>
        <source>Nodes %1 have started</source>
        <translation>节点 %1 已启动</translation>
    </message>
    <message>
        <source>It looks for a leader.</source>
        <translation>它在寻找领导者。</translation>
    </message>
    <message>
        <source>They look for a leader.</source>
        <translation>它们在寻找领导者。</translation>
    </message>
    <message>
        <source>Node %1 looks for a new leader</source>
        <translation>节点 %1 寻找新的领导者</translation>
    </message>
    <message>
        <source>Nodes %1 look for a new leader</source>
        <translation>节点 %1 寻找新的领导者</translation>
    </message>
    <message>
        <source>To join node %1 took longer than %2 s.</source>
        <translation>加入节点 %1 用时超过 %2 秒。</translation>
    </message>
    <message>
        <source>Node %1 was elected, but accepts no connection.</source>
        <translation>节点 %1 当选，却不接受连接。</translation>
    </message>
    <message>
        <source>There was none before.</source>
        <comment>leader</comment>
        <translation>此前没有领导者。</translation>
    </message>
    <message>
        <source>It looks for a leader, too.</source>
        <translation>它也在寻找领导者。</translation>
    </message>
    <message>
        <source>No quorum followed it within %1 s.</source>
        <translation>%1 秒内没有法定人数的节点跟随它。</translation>
    </message>
    <message>
        <source>It has used up the numbers for the writes of its epoch.</source>
        <translation>它用完了本纪元的写入编号。</translation>
    </message>
    <message>
        <source>Node %1 leads no longer</source>
        <translation>节点 %1 不再领导</translation>
    </message>
    <message>
        <source>Node %1 now votes for node %2</source>
        <translation>节点 %1 改投节点 %2</translation>
    </message>
    <message>
        <source>Nodes %1 now vote for node %2</source>
        <translation>节点 %1 改投节点 %2</translation>
    </message>
    <message>
        <source>Node %1 takes itself for elected</source>
        <translation>节点 %1 自以为当选</translation>
    </message>
    <message>
        <source>It has the votes of %1.</source>
        <translation>它得到的选票：%1。</translation>
    </message>
    <message>
        <source>Node %1 is elected</source>
        <translation>节点 %1 当选</translation>
    </message>
    <message>
        <source>It has the votes of %1 of %2 nodes.</source>
        <translation>它得到 %2 个节点中 %1 个的选票。</translation>
    </message>
    <message>
        <source>Nobody can write yet: first a quorum must take over its history.</source>
        <translation>还不能写入：法定人数的节点须先接受它的历史。</translation>
    </message>
    <message>
        <source>Epoch %1 begins without a quorum</source>
        <translation>纪元 %1 未达法定人数就开始</translation>
    </message>
    <message>
        <source>Node %1 has only %2.</source>
        <translation>节点 %1 只有 %2。</translation>
    </message>
    <message>
        <source>Two leaders may now decide different things: a promise is broken.</source>
        <translation>两个领导者现在可能作出不同决定：保证被打破。</translation>
    </message>
    <message>
        <source>Node %1 leads epoch %2</source>
        <translation>节点 %1 领导纪元 %2</translation>
    </message>
    <message>
        <source>%1 of %2 nodes have taken over its history.</source>
        <translation>%2 个节点中有 %1 个接受了它的历史。</translation>
    </message>
    <message numerus="yes">
        <source>%n undecided write(s) came with it and are committed now.</source>
        <translation>
            <numerusform>%n 次未定的写入随之保留，现已提交。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n undecided write(s) are not in it and will be dropped.</source>
        <translation>
            <numerusform>%n 次未定的写入不在其中，将被丢弃。</numerusform>
        </translation>
    </message>
    <message>
        <source>An older leader can commit nothing any more.</source>
        <translation>更早的领导者不能再提交任何内容。</translation>
    </message>
    <message>
        <source>Node %1 is up to date</source>
        <translation>节点 %1 已是最新</translation>
    </message>
    <message>
        <source>Nodes %1 are up to date</source>
        <translation>节点 %1 已是最新</translation>
    </message>
    <message>
        <source>Nothing that node %1 has is missing there.</source>
        <translation>节点 %1 有的内容，那里都有。</translation>
    </message>
    <message>
        <source>Node %1 gets what it missed</source>
        <translation>节点 %1 收到错过的内容</translation>
    </message>
    <message numerus="yes">
        <source>Node %1, its leader, sends it %n write(s) (DIFF).</source>
        <translation>
            <numerusform>它的领导者节点 %1 发来 %n 次写入 (DIFF)。</numerusform>
        </translation>
    </message>
    <message>
        <source>Node %1 goes back to write %2</source>
        <translation>节点 %1 退回到写入 %2</translation>
    </message>
    <message>
        <source>Node %1, its leader, lacks what came after it (TRUNC).</source>
        <translation>其后的内容，它的领导者节点 %1 没有 (TRUNC)。</translation>
    </message>
    <message>
        <source>What goes was never committed, unless most disks were lost.</source>
        <translation>去掉的内容从未提交，除非多数磁盘丢失。</translation>
    </message>
    <message>
        <source>Node %1 gets everything anew</source>
        <translation>节点 %1 重新得到全部内容</translation>
    </message>
    <message>
        <source>Node %1, its leader, sends it the whole state as of %2 (SNAP).</source>
        <translation>它的领导者节点 %1 发来截至 %2 的全部状态 (SNAP)。</translation>
    </message>
    <message>
        <source>Node %1 observes node %2</source>
        <translation>节点 %1 观察节点 %2</translation>
    </message>
    <message>
        <source>Nodes %1 observe node %2</source>
        <translation>节点 %1 观察节点 %2</translation>
    </message>
    <message>
        <source>Observers hear what was committed, and have no vote.</source>
        <translation>观察者得知已提交的内容，没有投票权。</translation>
    </message>
    <message>
        <source>Node %1 follows node %2</source>
        <translation>节点 %1 跟随节点 %2</translation>
    </message>
    <message>
        <source>Nodes %1 follow node %2</source>
        <translation>节点 %1 跟随节点 %2</translation>
    </message>
    <message>
        <source>A read at a follower may miss the newest write.</source>
        <translation>在跟随者上读取，可能看不到最新的写入。</translation>
    </message>
    <message>
        <source>Node %1 proposes a write</source>
        <translation>节点 %1 提议一次写入</translation>
    </message>
    <message>
        <source>%1, as write %2.</source>
        <translation>%1，编号 %2。</translation>
    </message>
    <message>
        <source>Node %1 cannot commit</source>
        <translation>节点 %1 无法提交</translation>
    </message>
    <message>
        <source>It proposes %1, but reaches only %2.</source>
        <translation>它提议 %1，但只能到达 %2。</translation>
    </message>
    <message>
        <source>The client gets no answer, which is not a failure: the write may yet survive.</source>
        <translation>客户端得不到答复，这不是失败：写入仍可能保留。</translation>
    </message>
    <message>
        <source>Write %1 is on the disks of only %2.</source>
        <translation>写入 %1 只在 %2 的磁盘上。</translation>
    </message>
    <message>
        <source>A later leader may lack it: a promise is broken.</source>
        <translation>以后的领导者可能没有它：保证被打破。</translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) committed</source>
        <translation>
            <numerusform>%n 次写入已提交</numerusform>
        </translation>
    </message>
    <message>
        <source>The newest is %1: %2.</source>
        <translation>最新的是 %1：%2。</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>%1 (%2).</source>
        <translation>%1 (%2)。</translation>
    </message>
    <message>
        <source>The write changes nothing, but takes its place in the order of all writes.</source>
        <translation>这次写入什么也没有改变，但在所有写入的次序中占有位置。</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>Written</source>
        <translation>已写入</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>A read asks one node alone, which may miss the newest write.</source>
        <translation>读取只问一个节点，它可能没有最新的写入。</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>已读取</translation>
    </message>
    <message>
        <source>Node %1 knows no %2.</source>
        <translation>节点 %1 上没有 %2。</translation>
    </message>
    <message>
        <source>At node %1, %2.</source>
        <translation>在节点 %1 上，%2。</translation>
    </message>
    <message>
        <source>No answer: unknown</source>
        <translation>没有答复：结果未知</translation>
    </message>
    <message numerus="yes">
        <source>%n write(s) may or may not be done.</source>
        <translation>
            <numerusform>%n 次写入可能已完成，也可能没有。</numerusform>
        </translation>
    </message>
    <message>
        <source>Node %1 ended the connection before it answered. That is not a failure: only a look tells.</source>
        <translation>节点 %1 未答复就断开了连接。这不是失败：查看才能知道。</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) have left</source>
        <translation>
            <numerusform>%n 个客户端已离开</numerusform>
        </translation>
    </message>
    <message>
        <source>Their ephemeral znodes went with them.</source>
        <translation>它们的临时节点随之消失。</translation>
    </message>
    <message>
        <source>%1 has left</source>
        <comment>a client</comment>
        <translation>%1 已离开</translation>
    </message>
    <message>
        <source>Its session has ended.</source>
        <translation>它的会话已结束。</translation>
    </message>
    <message>
        <source>It had no ephemeral znodes.</source>
        <translation>它没有临时节点。</translation>
    </message>
    <message numerus="yes">
        <source>%n ephemeral znode(s) went with it: %1.</source>
        <translation>
            <numerusform>%n 个临时节点随之消失：%1。</numerusform>
        </translation>
    </message>
    <message>
        <source>All ephemeral znodes of a session go in one write, on every node.</source>
        <translation>一个会话的临时节点在每个节点上都随同一次写入消失。</translation>
    </message>
    <message>
        <source>%1 was silent for too long</source>
        <comment>a client</comment>
        <translation>%1 沉默太久</translation>
    </message>
    <message>
        <source>A session outlives its connection, with its watches and ephemeral znodes.</source>
        <translation>会话比连接更长久，监听和临时节点也随它保留。</translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) are now at other nodes</source>
        <translation>
            <numerusform>%n 个客户端现在连到别的节点</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is now at node %2</source>
        <comment>a client</comment>
        <translation>%1 现在连到节点 %2</translation>
    </message>
    <message>
        <source>A watch fires at %1</source>
        <translation>%1 的监听触发</translation>
    </message>
    <message>
        <source>%1 is told by node %2 (%3).</source>
        <comment>a client</comment>
        <translation>节点 %2 通知%1 (%3)。</translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) are told (%1).</source>
        <translation>
            <numerusform>%n 个客户端得到通知 (%1)。</numerusform>
        </translation>
    </message>
    <message>
        <source>It says that something changed, not what: the client must read, and may miss steps.</source>
        <translation>它只说有变化，不说变成什么：客户端须自己读取，可能错过中间状态。</translation>
    </message>
    <message>
        <source>%1 is back at node %2</source>
        <comment>a client</comment>
        <translation>%1 又连到节点 %2</translation>
    </message>
    <message>
        <source>One part of a multi cannot be done, so none is.</source>
        <translation>multi 中有一项无法执行，因此全部不执行。</translation>
    </message>
    <message>
        <source>Nothing was done.</source>
        <translation>什么也没有做。</translation>
    </message>
    <message>
        <source>What was asked of node %1 may or may not be done.</source>
        <translation>向节点 %1 提出的请求可能已执行，也可能没有。</translation>
    </message>
    <message>
        <source>That is not a failure: only a look tells.</source>
        <translation>这不是失败：只有查看才知道。</translation>
    </message>
    <message>
        <source>It proposes %1, but reaches no other node.</source>
        <translation>它提议 %1，但到达不了其他节点。</translation>
    </message>
    <message>
        <source>Node %1 did not answer.</source>
        <translation>节点 %1 没有响应。</translation>
    </message>
    <message>
        <source>Node %1 reached no other node.</source>
        <translation>节点 %1 当时到达不了其他节点。</translation>
    </message>
    <message>
        <source>Node %1 reached only %2.</source>
        <translation>节点 %1 当时只能到达 %2。</translation>
    </message>
    <message>
        <source>Node %1 had no leader.</source>
        <translation>节点 %1 当时没有领导者。</translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) have lost their sessions</source>
        <translation>
            <numerusform>%n 个客户端失去了会话</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has lost its session</source>
        <comment>a client</comment>
        <translation>%1 失去了会话</translation>
    </message>
    <message>
        <source>It was at node %1, which had crashed, and came to no other in time.</source>
        <translation>它在节点 %1，该节点已崩溃，而它未能及时连到其他节点。</translation>
    </message>
    <message>
        <source>It was at node %1, which was frozen, and came to no other in time.</source>
        <translation>它在节点 %1，该节点已冻结，而它未能及时连到其他节点。</translation>
    </message>
    <message>
        <source>It was at node %1, from which node %2, the leader, heard nothing.</source>
        <translation>它在节点 %1，而领导者节点 %2 听不到该节点。</translation>
    </message>
    <message>
        <source>Node %1, the leader, heard nothing from it until its time was over.</source>
        <translation>领导者节点 %1 直到超时都没有听到它的消息。</translation>
    </message>
    <message>
        <source>One fault of a link is over</source>
        <translation>链路的一个故障已结束</translation>
    </message>
    <message>
        <source>Another one still stops or slows messages on %1.</source>
        <translation>%1 上的消息仍因另一个故障而停滞或变慢。</translation>
    </message>
    <message>
        <source>%1 was disconnected from node %2</source>
        <comment>a client</comment>
        <translation>%1 与节点 %2 的连接曾断开</translation>
    </message>
    <message>
        <source>Its session goes on, and it connects again by itself.</source>
        <translation>会话仍然有效，它会自行重新连接。</translation>
    </message>
    <message>
        <source>Node %1 does not answer.</source>
        <translation>节点 %1 没有响应。</translation>
    </message>
    <message>
        <source>Node %1 has no leader, and answers reads only.</source>
        <translation>节点 %1 没有领导者，只应答读取。</translation>
    </message>
    <message>
        <source>Node %1 has no leader, and serves no client.</source>
        <translation>节点 %1 没有领导者，不为客户端服务。</translation>
    </message>
    <message>
        <source>Node %1 answers it, and asks nobody.</source>
        <translation>节点 %1 直接应答它，无需询问其他节点。</translation>
    </message>
    <message>
        <source>Node %1 leads: it puts all writes in order.</source>
        <translation>节点 %1 是领导者：所有写入由它排序。</translation>
    </message>
    <message>
        <source>Node %1 answers its reads, and passes its writes on to node %2, the leader.</source>
        <translation>节点 %1 应答它的读取，并把它的写入转发给领导者节点 %2。</translation>
    </message>
    <message>
        <source>It has heard nothing from node %1 for %2 s.</source>
        <translation>它已有 %2 秒没有收到节点 %1 的消息。</translation>
    </message>
    <message>
        <source>They have heard nothing from node %1 for %2 s.</source>
        <translation>它们已有 %2 秒没有收到节点 %1 的消息。</translation>
    </message>
    <message>
        <source>The connection to node %1, which led, has ended.</source>
        <translation>与原领导者节点 %1 的连接已断开。</translation>
    </message>
    <message>
        <source>It no longer follows node %1.</source>
        <translation>它不再跟随节点 %1。</translation>
    </message>
    <message>
        <source>They no longer follow node %1.</source>
        <translation>它们不再跟随节点 %1。</translation>
    </message>
    <message>
        <source>It is committed as soon as its leader knows that %1 of %2 nodes have it on disk.</source>
        <translation>一旦领导者得知 %2 个节点中有 %1 个已写入磁盘，它就被提交。</translation>
    </message>
    <message>
        <source>It is committed as soon as its leader knows that a quorum has it on disk.</source>
        <translation>一旦领导者得知达到法定人数的节点已写入磁盘，它就被提交。</translation>
    </message>
    <message>
        <source>Not written</source>
        <translation>未写入</translation>
    </message>
    <message>
        <source>Not done</source>
        <translation>未执行</translation>
    </message>
    <message>
        <source>Node %1 answers it once other nodes have taken part.</source>
        <translation>节点 %1 等其他节点参与后才应答。</translation>
    </message>
    <message>
        <source>only node %1 has it</source>
        <translation>只有节点 %1 有</translation>
    </message>
    <message>
        <source>Every later leader will know it, as long as these disks keep it.</source>
        <translation>只要这些磁盘保有它，以后的每个领导者都会知道它。</translation>
    </message>
    <message>
        <source>Every quorum has such a disk in it, so each decision waits.</source>
        <translation>每个法定人数中都有这样的磁盘，所以每个决定都要等待。</translation>
    </message>
    <message>
        <source>A command ended the session, not silence.</source>
        <translation>会话是被命令结束的，不是因为沉默。</translation>
    </message>
    <message>
        <source>A command took the session from %1</source>
        <comment>a client</comment>
        <translation>命令结束了 %1 的会话</translation>
    </message>
    <message>
        <source>Node %1, the leader, ended it as if the client had been silent for too long.</source>
        <translation>领导者节点 %1 结束了它，就像客户端沉默太久一样。</translation>
    </message>
    <message>
        <source>Writes do not wait for it; its own clients do.</source>
        <translation>写入不必等它，它自己的客户端要等。</translation>
    </message>
    <message>
        <source>Writes do not wait for it.</source>
        <translation>写入不必等它。</translation>
    </message>
    <message>
        <source>all %1 nodes have confirmed it</source>
        <translation>全部 %1 个节点已确认</translation>
    </message>
    <message>
        <source>It goes on with what its disk has, and compares that with the others.</source>
        <translation>它从磁盘上的内容继续，并与其他节点比对。</translation>
    </message>
    <message>
        <source>Until then it sends nothing again, and compares its data with nobody.</source>
        <translation>在此之前，它不重发，也不与其他节点比对数据。</translation>
    </message>
    <message>
        <source>It stamps its writes with that time.</source>
        <translation>它用这个时间给写入盖时间戳。</translation>
    </message>
    <message>
        <source>Concurrent writes stay beside each other, whatever their stamps.</source>
        <translation>并发写入无论时间戳如何都会并存。</translation>
    </message>
    <message>
        <source>Its own clients wait for it, and others where an answer needs it.</source>
        <translation>它自己的客户端要等它；其他客户端只在回答需要它时才等。</translation>
    </message>
    <message>
        <source>It leads, so every write goes through it and waits.</source>
        <translation>它是领导者，所以每次写入都经过它，都要等待。</translation>
    </message>
    <message>
        <source>Every quorum has a slow node in it, so each decision waits.</source>
        <translation>每个法定人数中都有慢节点，所以每个决定都要等待。</translation>
    </message>
    <message>
        <source>A write is answered as soon as enough servers have it on disk.</source>
        <translation>足够多的服务器把写入存到磁盘后，就会回答。</translation>
    </message>
    <message>
        <source>This is outside the model: writes that no other server has are lost.</source>
        <translation>这超出模型：其他服务器都没有的写入会丢失。</translation>
    </message>
    <message>
        <source>This is inside the model: servers send again, and compare their data.</source>
        <translation>这在模型之内：服务器会重发，并比对数据。</translation>
    </message>
    <message>
        <source>It shows the right time, at the right speed.</source>
        <translation>它显示正确的时间，快慢也正确。</translation>
    </message>
    <message>
        <source>It no longer hears from a quorum.</source>
        <translation>它不再听到法定人数的节点。</translation>
    </message>
    <message>
        <source>The newest data win; if they are equal, the higher node number.</source>
        <translation>数据最新的胜出；一样新时，节点编号大的胜出。</translation>
    </message>
    <message>
        <source>Its log does not end at a recent write of the leader, so all that it had is replaced.</source>
        <translation>它的日志末尾不是领导者最近的某次写入，所以原有的一切都被替换。</translation>
    </message>
    <message>
        <source>%1 of %2 nodes have confirmed it (%3)</source>
        <translation>%2 个节点中有 %1 个已确认：%3</translation>
    </message>
    <message>
        <source>The program may still be running, and may not know.</source>
        <translation>程序可能还在运行，而且可能并不知情。</translation>
    </message>
    <message>
        <source>Clocks decided this. The program may not know. Open requests are unknown.</source>
        <translation>这是时钟决定的。程序可能并不知情，尚无应答的请求结果未知。</translation>
    </message>
    <message>
        <source>Replicas still converge, but reads can be stale for longer.</source>
        <translation>副本仍会收敛，但读到旧数据的时间可能更长。</translation>
    </message>
    <message>
        <source>The latest timestamp wins, so an earlier write can overwrite a later one.</source>
        <translation>时间戳最晚的写入胜出，所以较早的写入可能覆盖较晚的写入。</translation>
    </message>
</context>
<context>
    <name>CardLife</name>
    <message>
        <source>session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>session timeout %1 s</source>
        <translation>会话超时 %1 秒</translation>
    </message>
</context>
<context>
    <name>CardWords</name>
    <message>
        <source>refused: the node does not answer</source>
        <translation>被拒绝：节点没有响应</translation>
    </message>
    <message>
        <source>refused: no quorum</source>
        <translation>被拒绝：没有法定人数</translation>
    </message>
    <message>
        <source>refused: no leader yet</source>
        <translation>被拒绝：尚无领导者</translation>
    </message>
    <message>
        <source>no answer: unknown</source>
        <translation>没有答复：结果未知</translation>
    </message>
    <message>
        <source>a value</source>
        <translation>一个值</translation>
    </message>
    <message>
        <source>read %1</source>
        <translation>读到 %1</translation>
    </message>
    <message>
        <source>waits for an answer</source>
        <translation>等待答复</translation>
    </message>
    <message>
        <source>refused: the node only reads</source>
        <translation>被拒绝：节点只提供读取</translation>
    </message>
    <message>
        <source>written</source>
        <translation>已写入</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>%1, at node %2</source>
        <translation>%1，在节点 %2</translation>
    </message>
    <message>
        <source>waits: time stands still</source>
        <translation>等待：时间静止</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>%1, not connected</source>
        <translation>%1，未连接</translation>
    </message>
    <message>
        <source>session lost</source>
        <translation>会话已失效</translation>
    </message>
    <message>
        <source>is frozen</source>
        <comment>a client</comment>
        <translation>被冻结</translation>
    </message>
    <message>
        <source>was refused: the node did not answer</source>
        <translation>曾被拒绝：节点没有应答</translation>
    </message>
    <message>
        <source>was refused: no quorum</source>
        <translation>曾被拒绝：未达到法定人数</translation>
    </message>
    <message>
        <source>was refused: no leader</source>
        <translation>曾被拒绝：没有领导者</translation>
    </message>
    <message>
        <source>written; its session is lost</source>
        <translation>已写入；会话已丢失</translation>
    </message>
    <message>
        <source>%1, cut off from node %2</source>
        <translation>%1，与节点 %2 断开</translation>
    </message>
    <message>
        <source>%1, delayed, at node %2</source>
        <translation>%1，有延迟，在节点 %2</translation>
    </message>
    <message numerus="yes">
        <source>read %1: %n write(s) old</source>
        <translation>
            <numerusform>读到 %1，落后 %n 次写入</numerusform>
        </translation>
    </message>
    <message>
        <source>was written, and is lost</source>
        <translation>已写入，后来丢失</translation>
    </message>
    <message>
        <source>your client</source>
        <translation>你的客户端</translation>
    </message>
    <message>
        <source>written before the cut</source>
        <translation>切断之前已写入</translation>
    </message>
</context>
<context>
    <name>ChallengeBox</name>
    <message>
        <source>Try %1</source>
        <translation>第 %1 次尝试</translation>
    </message>
    <message>
        <source>Start &amp;again</source>
        <translation>重新开始(&amp;A)</translation>
    </message>
    <message>
        <source>H&amp;int</source>
        <translation>提示(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Watch it</source>
        <translation>看一遍(&amp;W)</translation>
    </message>
    <message>
        <source>Begins again, and plays the shortest known way</source>
        <translation>重新开始，并演示已知最短的走法</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>The rules by which the nodes play. Another choice begins the next try.</source>
        <translation>节点遵守的规则。换一种规则就开始下一次尝试。</translation>
    </message>
    <message>
        <source>The program plays. Watch the messages.</source>
        <translation>程序正在演示。请看消息。</translation>
    </message>
    <message>
        <source>Propose a value, then deliver messages.</source>
        <translation>先提议一个值，再投递消息。</translation>
    </message>
    <message>
        <source>This try cannot succeed any more. %1</source>
        <translation>这次尝试已不可能成功。%1</translation>
    </message>
    <message>
        <source>A disk has lost votes. That breaks any protocol, so this try does not count.</source>
        <translation>有磁盘丢失了投票。任何协议都会因此失效，所以这次尝试不算。</translation>
    </message>
    <message numerus="yes">
        <source>The shortest known way takes %n move(s):</source>
        <translation>
            <numerusform>已知最短的走法需要 %n 步：</numerusform>
        </translation>
    </message>
    <message>
        <source>Your best: %1.</source>
        <translation>你的最好成绩：%1。</translation>
    </message>
    <message>
        <source>Two nodes were down at the same time, so this try does not count.</source>
        <translation>有两个节点同时停机，所以这次尝试不算。</translation>
    </message>
    <message>
        <source>Let one proposer gather its promises. Before its ACCEPT arrives, deliver PREPARE of the other: the acceptors then refuse the value. Then change sides.</source>
        <translation>先让一个提议者收齐承诺。在它的 ACCEPT 到达之前，投递另一个提议者的 PREPARE：接收者就会拒绝这个值。然后两边互换。</translation>
    </message>
    <message>
        <source>No way is known from here. Start again.</source>
        <translation>从这里出发没有已知的走法。请重新开始。</translation>
    </message>
    <message numerus="yes">
        <source>%1. After that, %n more move(s).</source>
        <translation>
            <numerusform>%1。之后还有 %n 步。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A value is chosen. You have delivered %n message(s).</source>
        <translation>
            <numerusform>选定了一个值。你投递了 %n 条消息。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) delivered, and nothing is chosen.</source>
        <translation>
            <numerusform>投递了 %n 条消息，还没有选定。</numerusform>
        </translation>
    </message>
    <message>
        <source>Looking for the shortest way...</source>
        <translation>正在寻找最短的走法...</translation>
    </message>
    <message>
        <source>It cannot be done. Any two quorums have an acceptor in common, and its promise tells the later proposer what it has accepted. Choose other rules above: each of them has one mistake.</source>
        <translation>这做不到。任意两个法定人数都有共同的接收者，它的承诺会告诉后来的提议者自己接受过什么。请在上面换一种规则：每种规则都有一个错误。</translation>
    </message>
    <message>
        <source>Broken: two values are chosen.</source>
        <translation>打破了：两个值都被选定。</translation>
    </message>
    <message>
        <source>Back &amp;one move</source>
        <translation>后退一步(&amp;O)</translation>
    </message>
    <message>
        <source>Now: %1.</source>
        <translation>现在：%1。</translation>
    </message>
    <message>
        <source>%1. That is the last move.</source>
        <translation>%1。这是最后一步。</translation>
    </message>
    <message>
        <source>Takes back what you did last (%1). At the start, it brings back the try before.</source>
        <translation>收回你的上一步操作（%1）。退到开头之后，会回到前一次尝试。</translation>
    </message>
    <message>
        <source>This try is still open.</source>
        <translation>这次尝试还没有结果。</translation>
    </message>
    <message>
        <source>With hints it is not your best.</source>
        <translation>用了提示，不计入最好成绩。</translation>
    </message>
    <message>
        <source>A message was lost, so this try does not count.</source>
        <translation>有消息丢失，所以这次尝试不算。</translation>
    </message>
    <message>
        <source>What it means: two proposers can overtake each other for ever. Then nothing wrong is decided, but nothing at all is. Real systems end it: they let one leader propose, or each waits for a random time.</source>
        <translation>这说明：两个提议者可能永远互相超越。这样不会作出错误的决定，但也作不出任何决定。真实的系统会结束它：只让一个领导者提议，或者各自随机等待一段时间。</translation>
    </message>
    <message>
        <source>Try this: let A1 and A2 accept tea. Then let P2 propose coffee, and deliver its messages to A2 and A3.</source>
        <translation>试试看：让 A1 和 A2 接受 tea。然后让 P2 提议 coffee，并把它的消息送达 A2 和 A3。</translation>
    </message>
    <message>
        <source>This is the past. The program plays on when you return.</source>
        <translation>这是过去的时刻。返回后程序会继续演示。</translation>
    </message>
</context>
<context>
    <name>ChallengeWords</name>
    <message>
        <source>Break it</source>
        <translation>打破它</translation>
    </message>
    <message>
        <source>Stall it</source>
        <translation>拖住它</translation>
    </message>
    <message>
        <source>Make two values chosen. You are the network: messages may be late, be lost or come twice.</source>
        <translation>让两个值都被选定。你就是网络：消息可以迟到、丢失或重复。</translation>
    </message>
    <message>
        <source>Promises tell nothing</source>
        <translation>承诺里什么也不说</translation>
    </message>
    <message>
        <source>Promises are forgotten in a crash</source>
        <translation>崩溃会忘记承诺</translation>
    </message>
    <message>
        <source>Paxos as it should be</source>
        <translation>正确的 Paxos</translation>
    </message>
    <message>
        <source>%1 told %2 of %3, so %2 proposes %3.</source>
        <translation>%1 把 %3 告诉了 %2，所以 %2 提议 %3。</translation>
    </message>
    <message>
        <source>Only %1 can still win.</source>
        <translation>只有 %1 还能胜出。</translation>
    </message>
    <message>
        <source>Every quorum has %1 in it, and they tell of %2.</source>
        <translation>每个法定人数里都有 %1，它们会说出 %2。</translation>
    </message>
    <message>
        <source>Last time %1 told %2 of %3, so %2 had to propose %3.</source>
        <translation>上次 %1 把 %3 告诉了 %2，所以 %2 只好提议 %3。</translation>
    </message>
    <message>
        <source>Last time only %1 could win in the end.</source>
        <translation>上次最后只有 %1 能胜出。</translation>
    </message>
    <message>
        <source>Deliver %1 from %2</source>
        <translation>投递来自 %2 的 %1</translation>
    </message>
    <message>
        <source>Deliver %1 to %2</source>
        <translation>把 %1 投递给 %2</translation>
    </message>
    <message>
        <source>Propose %1 at %2</source>
        <translation>在 %2 提议 %1</translation>
    </message>
    <message>
        <source>Fire the timer of %1, so that it sends again</source>
        <translation>触发 %1 的定时器，让它再发一次</translation>
    </message>
    <message>
        <source>Half is a quorum: %1 of %2 acceptors</source>
        <translation>一半就算法定人数：%2 个接收者中的 %1 个</translation>
    </message>
    <message>
        <source>Crash %1, and heal it</source>
        <translation>让 %1 崩溃，再恢复它</translation>
    </message>
    <message>
        <source>Heal %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>Keep any value from being chosen, as long as you can. Every message must arrive in the end, and at most one node may be down at a time.</source>
        <translation>尽量久地不让任何值被选定。每条消息最终都必须送达，同一时刻最多只能有一个节点停机。</translation>
    </message>
</context>
<context>
    <name>ChartWords</name>
    <message>
        <source>Throughput</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>Write latency</source>
        <translation>写入延迟</translation>
    </message>
    <message>
        <source>Commit lag</source>
        <translation>复制延迟</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Queues</source>
        <translation>队列</translation>
    </message>
    <message>
        <source>Availability</source>
        <translation>可用性</translation>
    </message>
    <message>
        <source>committed per second</source>
        <translation>每秒提交数</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>毫秒</translation>
    </message>
    <message>
        <source>transactions behind</source>
        <translation>落后的事务数</translation>
    </message>
    <message>
        <source>epochs established</source>
        <translation>已开始的纪元数</translation>
    </message>
    <message>
        <source>messages under way</source>
        <translation>在途消息</translation>
    </message>
    <message>
        <source>who serves</source>
        <translation>各节点服务状态</translation>
    </message>
    <message>
        <source>Transactions that leaders decided to commit, per virtual second.</source>
        <translation>领导者每虚拟秒提交的事务数。</translation>
    </message>
    <message>
        <source>From a write&apos;s arrival at a node to its answer there, in virtual time: half of the writes took at most p50, 99 of 100 at most p99.</source>
        <translation>写入从到达节点到得到应答所用的虚拟时间：50% 的写入不超过 p50，99% 不超过 p99。</translation>
    </message>
    <message>
        <source>Transactions that a leader has committed and this node has not applied. Of a crashed node: what it missed so far. One that starts has applied nothing until its leader brings it up to date.</source>
        <translation>领导者已提交、但该节点尚未应用的事务数。节点崩溃后，统计的是它至今错过的事务。刚启动的节点在与领导者同步之前，视为尚未应用任何事务。</translation>
    </message>
    <message>
        <source>How often a leader established a new epoch since the begin of the run; an upright line marks each time.</source>
        <translation>自运行开始以来新纪元的累计次数，每次以竖线标出。</translation>
    </message>
    <message>
        <source>Messages on their way to each node, heartbeats left out, and proposals of leaders that are not committed. The highest of each interval.</source>
        <translation>发往各节点的在途消息（不含心跳），以及领导者尚未提交的提议。取每个时间段内的最大值。</translation>
    </message>
    <message>
        <source>When each node took requests of clients. A node without a leader answers none; that one serves is not yet a promise that a write is committed, which takes a quorum.</source>
        <translation>各节点在哪些时间接受客户端请求。没有领导者的节点不应答；节点在服务也不保证写入能提交，提交需要达到法定人数。</translation>
    </message>
    <message>
        <source>Nothing was committed in this span. Write a znode to see it here.</source>
        <translation>该时间段内没有提交。写入一个 znode，这里就会显示。</translation>
    </message>
    <message>
        <source>No write was answered in this span of virtual time.</source>
        <translation>该时间段内没有写入得到应答。</translation>
    </message>
    <message>
        <source>No node was behind in this span.</source>
        <translation>该时间段内没有节点落后。</translation>
    </message>
    <message>
        <source>No leader has established an epoch yet.</source>
        <translation>还没有领导者开始新纪元。</translation>
    </message>
    <message>
        <source>No message but heartbeats was under way in this span.</source>
        <translation>该时间段内除心跳外没有在途消息。</translation>
    </message>
    <message>
        <source>The run has not begun.</source>
        <translation>运行尚未开始。</translation>
    </message>
    <message>
        <source>serving</source>
        <translation>服务中</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>not serving</source>
        <translation>停止服务</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>node %1 crashed</source>
        <translation>节点 %1 已崩溃</translation>
    </message>
    <message>
        <source>node %1 frozen</source>
        <translation>节点 %1 冻结</translation>
    </message>
    <message>
        <source>%1 to %2 cut</source>
        <translation>%1 到 %2 被切断</translation>
    </message>
    <message>
        <source>%1 to %2 held</source>
        <translation>%1 到 %2 被拦截</translation>
    </message>
    <message>
        <source>%1 to %2 delayed</source>
        <translation>%1 到 %2 延迟</translation>
    </message>
    <message>
        <source>%1 to %2 clogged</source>
        <translation>%1 到 %2 堵塞</translation>
    </message>
    <message>
        <source>node %1 slow</source>
        <translation>节点 %1 变慢</translation>
    </message>
    <message>
        <source>disk of node %1 faulty</source>
        <translation>节点 %1 磁盘故障</translation>
    </message>
    <message>
        <source>clock of node %1 wrong</source>
        <translation>节点 %1 时钟不准</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>open proposals</source>
        <translation>未提交的提议</translation>
    </message>
</context>
<context>
    <name>ChartsBar</name>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Span of the run</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>Last minute</source>
        <translation>最近 1 分钟</translation>
    </message>
    <message>
        <source>Whole run</source>
        <translation>全程</translation>
    </message>
    <message>
        <source>The span of virtual time that the charts show. A drag or the wheel zooms into a part.</source>
        <translation>图表显示的虚拟时间范围。拖动或滚动滚轮可放大局部。</translation>
    </message>
    <message>
        <source>Freeze</source>
        <translation>暂停刷新</translation>
    </message>
    <message>
        <source>Keeps the charts as they are while the run goes on</source>
        <translation>运行继续，图表不再更新</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>放大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>缩小(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Reset zoom</source>
        <translation>重置缩放(&amp;R)</translation>
    </message>
    <message>
        <source>Save as &amp;PNG...</source>
        <translation>另存为 PNG(&amp;P)...</translation>
    </message>
    <message>
        <source>Save the whole run as &amp;CSV...</source>
        <translation>将全程数据导出为 CSV(&amp;C)...</translation>
    </message>
    <message>
        <source>Zoomed</source>
        <translation>局部</translation>
    </message>
</context>
<context>
    <name>ChartsPanel</name>
    <message>
        <source>Save the charts as a picture</source>
        <translation>将图表保存为图片</translation>
    </message>
    <message>
        <source>PNG pictures (*.png)</source>
        <translation>PNG 图片 (*.png)</translation>
    </message>
    <message>
        <source>Save the activity of the whole run</source>
        <translation>导出全程数据</translation>
    </message>
    <message>
        <source>Comma-separated values (*.csv)</source>
        <translation>逗号分隔值 (*.csv)</translation>
    </message>
    <message>
        <source>The charts are saved in %1</source>
        <translation>图表已保存到 %1</translation>
    </message>
    <message>
        <source>The activity of the run is saved in %1</source>
        <translation>全程数据已导出到 %1</translation>
    </message>
    <message>
        <source>Could not save %1</source>
        <translation>无法保存 %1</translation>
    </message>
</context>
<context>
    <name>Checks</name>
    <message>
        <source>Single leader per epoch</source>
        <translation>每个纪元只有一个领导者</translation>
    </message>
    <message>
        <source>At most one leader is ever established for an epoch.</source>
        <translation>每个纪元至多确立一个领导者。</translation>
    </message>
    <message>
        <source>Integrity</source>
        <translation>完整性</translation>
    </message>
    <message>
        <source>What a node delivers was proposed by the leader of its epoch.</source>
        <translation>节点交付的内容，必由其所属纪元的领导者提议。</translation>
    </message>
    <message>
        <source>Agreement</source>
        <translation>一致性</translation>
    </message>
    <message>
        <source>Of the transactions any two nodes delivered, one list is a prefix of the other.</source>
        <translation>任意两个节点交付的事务序列，必有一个是另一个的前缀。</translation>
    </message>
    <message>
        <source>Local primary order</source>
        <translation>主节点局部顺序</translation>
    </message>
    <message>
        <source>A node that delivers a proposal has delivered every earlier proposal of the same leader.</source>
        <translation>节点交付某个提议之前，已交付同一领导者此前的所有提议。</translation>
    </message>
    <message>
        <source>Global primary order</source>
        <translation>主节点全局顺序</translation>
    </message>
    <message>
        <source>The epochs of what a node delivers never decrease.</source>
        <translation>节点所交付内容的纪元从不减小。</translation>
    </message>
    <message>
        <source>Primary integrity</source>
        <translation>主节点完整性</translation>
    </message>
    <message>
        <source>When a leader broadcasts for the first time, it has every transaction of an earlier epoch that anyone ever delivers.</source>
        <translation>领导者首次广播时，早先纪元中凡会被任何节点交付的事务，它都已拥有。</translation>
    </message>
    <message>
        <source>Leader completeness</source>
        <translation>领导者完备性</translation>
    </message>
    <message>
        <source>A new epoch begins with all that was committed in earlier epochs, and nothing else of an earlier epoch is committed later.</source>
        <translation>新纪元以早先纪元已提交的全部事务开始，此后不再提交早先纪元的其他事务。</translation>
    </message>
    <message>
        <source>Commit consistency</source>
        <translation>提交一致性</translation>
    </message>
    <message>
        <source>A node that serves in an epoch has delivered the whole history that the epoch began with.</source>
        <translation>在某个纪元提供服务的节点，已交付该纪元开始时的全部历史。</translation>
    </message>
    <message>
        <source>History consistency</source>
        <translation>历史一致性</translation>
    </message>
    <message>
        <source>Of the logs on the disks of two voters that are synchronised with the same leader, one is a prefix of the other.</source>
        <translation>与同一领导者同步的两个投票节点，磁盘上的日志必有一份是另一份的前缀。</translation>
    </message>
    <message>
        <source>Commit implies quorum-durable</source>
        <translation>提交即已由法定人数落盘</translation>
    </message>
    <message>
        <source>A transaction is committed only when a quorum of the voters has it on disk.</source>
        <translation>只有法定人数的投票节点都已将事务落盘，该事务才会提交。</translation>
    </message>
    <message>
        <source>Ack implies durable</source>
        <translation>确认即已落盘</translation>
    </message>
    <message>
        <source>A voter acknowledges a proposal, or the history of a new leader, only when its disk holds it.</source>
        <translation>只有磁盘已保存提议或新领导者的历史，投票节点才会确认。</translation>
    </message>
    <message>
        <source>Durable promises</source>
        <translation>保证持久</translation>
    </message>
    <message>
        <source>The epochs on a disk never decrease, neither its history nor currentEpoch is ahead of the acceptedEpoch, and a start can go on from it.</source>
        <translation>磁盘上的纪元从不减小，历史与 currentEpoch 都不超前于 acceptedEpoch，且总能由此磁盘启动。</translation>
    </message>
    <message>
        <source>Accepted covers commit</source>
        <translation>先接受，后提交</translation>
    </message>
    <message>
        <source>A voter applies a transaction only after it handed it to its own log, or has it from a snapshot.</source>
        <translation>投票节点只应用已交给自身日志的事务，或来自快照的事务。</translation>
    </message>
    <message>
        <source>Nothing committed is removed</source>
        <translation>已提交的不被移除</translation>
    </message>
    <message>
        <source>No truncation and no snapshot takes a transaction from a disk that was committed when it was ordered.</source>
        <translation>截断或快照下达时已提交的事务，不会因此从磁盘上消失。</translation>
    </message>
    <message>
        <source>zxid discipline</source>
        <translation>zxid 规则</translation>
    </message>
    <message>
        <source>Within an epoch the zxids grow by one from its start, never wrap, and no zxid names two transactions.</source>
        <translation>同一纪元内 zxid 从起点逐一递增，从不回绕，且没有一个 zxid 指代两个事务。</translation>
    </message>
    <message>
        <source>No hole</source>
        <translation>没有空洞</translation>
    </message>
    <message>
        <source>On every disk each transaction stands right behind the one that its proposer had before it.</source>
        <translation>每块磁盘上，各事务都紧跟在其提议者那里的前一个事务之后。</translation>
    </message>
    <message>
        <source>Memory is as the disk</source>
        <translation>内存与磁盘一致</translation>
    </message>
    <message>
        <source>When a node begins to serve, the tree in its memory is what a replay of its own log gives.</source>
        <translation>节点开始服务时，内存中的树等于重放自身日志所得的树。</translation>
    </message>
    <message>
        <source>Serve after a quorum</source>
        <translation>法定人数之后才服务</translation>
    </message>
    <message>
        <source>Nobody serves in an epoch before a quorum of the voters acknowledged its leader.</source>
        <translation>法定人数的投票节点确认其领导者之前，没有节点在该纪元提供服务。</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Who proposes itself does so with what its disk holds, nobody leads without a quorum of equal votes, rounds grow, and nobody follows for longer than initLimit one that does not lead.</source>
        <translation>自荐者以磁盘所存为凭；没有法定人数的相同选票就不能领导；轮次只增；没有节点会跟随一个并不领导的节点超过 initLimit。</translation>
    </message>
    <message>
        <source>Message legality</source>
        <translation>消息合法性</translation>
    </message>
    <message>
        <source>Every message finds a receiver that expects it, and nothing is dropped in silence.</source>
        <translation>每条消息都有预期它的接收者，没有消息被无声丢弃。</translation>
    </message>
    <message>
        <source>First in, first out</source>
        <translation>先进先出</translation>
    </message>
    <message>
        <source>What arrives on a connection is a prefix of what was sent on it, in order, and nothing arrives after the receiver saw its end.</source>
        <translation>连接上到达的内容是所发内容的前缀，顺序不变；接收者看到连接结束后不再有内容到达。</translation>
    </message>
    <message>
        <source>Liveness</source>
        <translation>活性</translation>
    </message>
    <message>
        <source>When faults stop for a quorum and nobody else disturbs it, it has a leader in time, its members have the same data and every request is answered.</source>
        <translation>当法定人数不再受故障和他人干扰时，会及时产生领导者，成员数据相同，每个请求都得到应答。</translation>
    </message>
    <message>
        <source>Writes are linearizable</source>
        <translation>写入线性一致</translation>
    </message>
    <message>
        <source>Each answered write is a committed transaction with that very result, and one that was called after another was answered has the higher zxid.</source>
        <translation>每个得到应答的写入都是一个结果相符的已提交事务；在另一写入得到应答之后发起的写入，zxid 更大。</translation>
    </message>
    <message>
        <source>Single system image</source>
        <translation>单一系统映像</translation>
    </message>
    <message>
        <source>No answer to a client shows an older state than one it had before, whichever server it moved to.</source>
        <translation>客户端无论换到哪台服务器，得到的应答都不会比先前见过的状态更旧。</translation>
    </message>
    <message>
        <source>Reads show a prefix</source>
        <translation>读到的是前缀</translation>
    </message>
    <message>
        <source>What a read answers is the state after all transactions up to the zxid that the answer carries; a sync reaches every transaction that its leader had committed when it was called.</source>
        <translation>读应答所反映的，是应用了截至应答所带 zxid 的全部事务之后的状态；sync 完成时，已包含发起时其领导者已提交的全部事务。</translation>
    </message>
    <message>
        <source>Multi is atomic</source>
        <translation>multi 的原子性</translation>
    </message>
    <message>
        <source>A replica that applies a multi has all of its parts, under one zxid, or none where it was refused.</source>
        <translation>节点应用 multi 时，其各部分在同一 zxid 下全部生效；被拒绝的则全不生效。</translation>
    </message>
    <message>
        <source>Reliability</source>
        <translation>可靠性</translation>
    </message>
    <message>
        <source>A write that was answered ok is committed, and is part of every later epoch; one that was refused never happens.</source>
        <translation>应答为成功的写入已提交，并属于此后的每个纪元；被拒绝的写入绝不会发生。</translation>
    </message>
    <message>
        <source>Counters of znodes</source>
        <translation>znode 的计数器</translation>
    </message>
    <message>
        <source>Each change adds one to the version, cversion or aversion that counts it; mzxid and pzxid of every replica&apos;s znodes are those of the last change and of the last change of children.</source>
        <translation>每次变更使相应的 version、cversion 或 aversion 加一；各节点中 znode 的 mzxid 和 pzxid 分别是最近一次变更和最近一次子节点变更的 zxid。</translation>
    </message>
    <message>
        <source>Sequential names grow</source>
        <translation>顺序编号递增</translation>
    </message>
    <message>
        <source>The numbers of sequential znodes under one parent strictly increase for as long as that parent lives; after 2147483647 they go on from the negative end.</source>
        <translation>同一父节点存续期间，其下顺序节点的编号严格递增；超过 2147483647 后从负数一端继续。</translation>
    </message>
    <message>
        <source>Session lifetime</source>
        <translation>会话生命周期</translation>
    </message>
    <message>
        <source>A session begins once, and nothing of it is committed after it was closed or expired.</source>
        <translation>会话只开始一次；关闭或过期后，不再提交任何属于它的事务。</translation>
    </message>
    <message>
        <source>Ephemerals end with their session</source>
        <translation>临时节点随会话消失</translation>
    </message>
    <message>
        <source>The transaction that closes a session deletes exactly the ephemerals that are its own, on every replica.</source>
        <translation>关闭会话的事务在每个节点上都恰好删除该会话自己的临时节点。</translation>
    </message>
    <message>
        <source>Watches fire once</source>
        <translation>监听只触发一次</translation>
    </message>
    <message>
        <source>A one-shot watch fires at most once after it was set.</source>
        <translation>一次性监听设置后至多触发一次。</translation>
    </message>
    <message>
        <source>Events before answers</source>
        <translation>事件先于应答</translation>
    </message>
    <message>
        <source>A connection hears of a change it watches before it gets any answer that may reflect the change.</source>
        <translation>对于所监听的变更，连接先收到事件，之后才收到可能反映该变更的应答。</translation>
    </message>
    <message>
        <source>Events in order</source>
        <translation>事件有序</translation>
    </message>
    <message>
        <source>A connection hears of changes in the order of their transactions. Replay after a reconnect has no order.</source>
        <translation>连接按事务的顺序得知变更。重连后的补发不保证顺序。</translation>
    </message>
    <message>
        <source>No event without cause</source>
        <translation>事件必有起因</translation>
    </message>
    <message>
        <source>A watch event tells of a change that was made and was watched.</source>
        <translation>监听事件所报告的变更确实发生过，且确实被监听。</translation>
    </message>
    <message>
        <source>No event is lost</source>
        <translation>事件不丢失</translation>
    </message>
    <message>
        <source>A client that comes back and names its watches hears of every change that it has not seen; a watch is set again only where there was none.</source>
        <translation>客户端重连并列出其监听后，会得知每个尚未见到的变更；只有原先没有的监听才会重新设置。</translation>
    </message>
    <message>
        <source>Events need READ</source>
        <translation>事件需要 READ 权限</translation>
    </message>
    <message>
        <source>Nobody hears the path of a znode that it may not read, neither when it changes nor when the client comes back.</source>
        <translation>无论在 znode 变更时还是在客户端重连时，无权读取者都不会得知其路径。</translation>
    </message>
    <message>
        <source>Access control</source>
        <translation>访问控制</translation>
    </message>
    <message>
        <source>Whatever is written or read, the ACL of the znode concerned permits it, and whatever is refused for want of permission, it does not; hashes of passwords are shown to administrators alone.</source>
        <translation>凡是读到或写成的，相应 znode 的 ACL 都允许；凡是因无权而被拒绝的，ACL 都不允许；密码的散列值只对管理者显示。</translation>
    </message>
    <message>
        <source>Promises rise</source>
        <translation>承诺只升不降</translation>
    </message>
    <message>
        <source>An acceptor promises no ballot below one that it has promised, not even after a restart, and tells of a promise only once it holds.</source>
        <translation>接收者不会承诺比已承诺的更小的编号，重启之后也不会；承诺生效之后才告诉别人。</translation>
    </message>
    <message>
        <source>Accepts nothing lower</source>
        <translation>不接受更小的编号</translation>
    </message>
    <message>
        <source>An acceptor accepts nothing below its promise, and an acceptance is a promise, too. It tells of one only once its disk has it.</source>
        <translation>接收者不接受低于其承诺的编号，而接受本身也是承诺；写到磁盘之后才告诉别人。</translation>
    </message>
    <message>
        <source>Promises tell all</source>
        <translation>承诺毫无隐瞒</translation>
    </message>
    <message>
        <source>Lost votes are told</source>
        <translation>丢失的投票会如实说明</translation>
    </message>
    <message>
        <source>An acceptor that cannot read what it has accepted says so, and never that it has accepted nothing.</source>
        <translation>接收者读不出自己接受过什么时会如实说明，绝不会说自己什么都没有接受。</translation>
    </message>
    <message>
        <source>One value</source>
        <translation>只有一个值</translation>
    </message>
    <message>
        <source>At most one value is ever chosen.</source>
        <translation>自始至终最多选定一个值。</translation>
    </message>
    <message>
        <source>Chosen was proposed</source>
        <translation>选定的值有人提出过</translation>
    </message>
    <message>
        <source>Only a value that a client has handed to a proposer is chosen.</source>
        <translation>只有客户端交给提议者的值才会被选定。</translation>
    </message>
    <message>
        <source>Learns the chosen</source>
        <translation>只学到选定的值</translation>
    </message>
    <message>
        <source>A node learns a value only after it was chosen, and never a second one, not even after a restart.</source>
        <translation>节点只会在值被选定之后学到它，而且绝不会学到第二个值，重启之后也不会。</translation>
    </message>
    <message>
        <source>One value a ballot</source>
        <translation>一个编号一个值</translation>
    </message>
    <message>
        <source>All proposals with the same ballot have the same value.</source>
        <translation>编号相同的提议，值都相同。</translation>
    </message>
    <message>
        <source>Proposals are safe</source>
        <translation>提议是安全的</translation>
    </message>
    <message>
        <source>A proposed value is that of the highest ballot which a quorum of promises reports, or else free.</source>
        <translation>提议的值，是达到法定人数的承诺所报告的编号最大的那个值；没有报告时才可以自选。</translation>
    </message>
    <message>
        <source>Alone it decides</source>
        <translation>独自提议必有结果</translation>
    </message>
    <message>
        <source>A proposer that proposes alone and undisturbed, with a quorum that it reaches, soon knows what is chosen.</source>
        <translation>提议者独自提议、不受干扰并能联系到法定人数时，很快就会知道选定了什么。</translation>
    </message>
    <message>
        <source>A promise names the proposal with the highest ballot that its acceptor has ever accepted below it, and none that it has not accepted.</source>
        <translation>承诺会报告接收者在更小的编号中接受过的、编号最大的提议，绝不报告它没有接受过的提议。</translation>
    </message>
    <message>
        <source>Answered is on disk</source>
        <translation>回答过的写入已落盘</translation>
    </message>
    <message>
        <source>A write that was answered ok is on the disk of its server. It stays there until a later one replaces it.</source>
        <translation>回答成功的写入已在其服务器的磁盘上，并一直保留到被更晚的写入取代。</translation>
    </message>
    <message>
        <source>Reads show the newest</source>
        <translation>读到最新版本</translation>
    </message>
    <message>
        <source>Every server answers</source>
        <translation>每台服务器都回答</translation>
    </message>
    <message>
        <source>A server that runs answers each request at once, whomever it reaches.</source>
        <translation>只要服务器在运行，无论它能联系到谁，都会立即回答每个请求。</translation>
    </message>
    <message>
        <source>The newest wins</source>
        <translation>最新者胜出</translation>
    </message>
    <message>
        <source>Of all versions of a znode that have reached a server, it shows the newest. So servers that have heard of the same writes show the same data.</source>
        <translation>在到达某台服务器的一个 znode 的所有版本中，它显示最新的一个。因此收到相同写入的服务器显示相同的数据。</translation>
    </message>
    <message>
        <source>Deleted stays deleted</source>
        <translation>删除后不再出现</translation>
    </message>
    <message>
        <source>Servers agree later</source>
        <translation>服务器稍后达成一致</translation>
    </message>
    <message>
        <source>Once nothing disturbs them, all servers soon hold the same data.</source>
        <translation>一旦不再受干扰，所有服务器很快就会持有相同的数据。</translation>
    </message>
    <message>
        <source>Enough servers take part</source>
        <translation>有足够的服务器参与</translation>
    </message>
    <message>
        <source>A write that was answered ok is on the disks of as many servers as the ensemble asks for. A read shows nothing that was already out of date on so many of them.</source>
        <translation>已应答成功的写入在集群所要求数量的服务器磁盘上。读取不会显示在那么多服务器上都已过时的内容。</translation>
    </message>
    <message>
        <source>What nobody has read stays</source>
        <translation>没人读过的会保留</translation>
    </message>
    <message>
        <source>Where concurrent writes stand beside each other, a version goes only once a client that has read it has written one in its place.</source>
        <translation>并发写入并存时，一个版本只有在读过它的客户端写入新版本取代它之后才会消失。</translation>
    </message>
    <message>
        <source>A read returns the version with the latest timestamp on its server&apos;s disk. For a client that stays with its server, timestamps never decrease.</source>
        <translation>读取返回其服务器磁盘上时间戳最晚的版本。只要客户端不更换服务器，它读到的时间戳就不会变小。</translation>
    </message>
    <message>
        <source>A znode that was deleted reappears only through a write with a later timestamp.</source>
        <translation>已删除的 znode 只会因时间戳更晚的写入而重新出现。</translation>
    </message>
</context>
<context>
    <name>ChoiceButton</name>
    <message>
        <source>right</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>错误</translation>
    </message>
</context>
<context>
    <name>ClientDeeds</name>
    <message>
        <source>Break its connection</source>
        <translation>断开其连接</translation>
    </message>
    <message>
        <source>Connect it again</source>
        <translation>重新接通</translation>
    </message>
    <message>
        <source>End its delay</source>
        <translation>结束延迟</translation>
    </message>
    <message>
        <source>Let its session expire</source>
        <translation>让它的会话过期</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <translation>已与 %1 切断</translation>
    </message>
    <message>
        <source>it reconnects</source>
        <translation>它会重新连接</translation>
    </message>
    <message>
        <source>Delay its messages</source>
        <translation>延迟它的消息</translation>
    </message>
    <message>
        <source>its locks go</source>
        <translation>它的锁会消失</translation>
    </message>
    <message>
        <source>Cut it off from node %1</source>
        <translation>把它与节点 %1 切断</translation>
    </message>
    <message>
        <source>it moves on</source>
        <translation>它会换节点</translation>
    </message>
    <message>
        <source>%1 each</source>
        <translation>每条 %1</translation>
    </message>
    <message>
        <source>Cut it off from all servers</source>
        <translation>把它与所有服务器切断</translation>
    </message>
    <message>
        <source>it expires</source>
        <comment>the session of a client</comment>
        <translation>会话将过期</translation>
    </message>
</context>
<context>
    <name>ClientFaults</name>
    <message>
        <source>This client has no session now.</source>
        <translation>这个客户端现在没有会话。</translation>
    </message>
    <message>
        <source>Choose a client among the sessions first.</source>
        <translation>请先在会话中选择一个客户端。</translation>
    </message>
    <message>
        <source>This client is not connected.</source>
        <translation>这个客户端未连接。</translation>
    </message>
    <message>
        <source>Nobody leads now.</source>
        <translation>现在没有领导者。</translation>
    </message>
    <message>
        <source>Crash the leader</source>
        <translation>让领导者崩溃</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>none</source>
        <comment>a leader</comment>
        <translation>无</translation>
    </message>
    <message>
        <source>Nothing is broken.</source>
        <translation>没有故障。</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部恢复</translation>
    </message>
    <message numerus="yes">
        <source>%n fault(s)</source>
        <translation>
            <numerusform>%n 个故障</numerusform>
        </translation>
    </message>
    <message>
        <source>Test a program</source>
        <translation>测试程序</translation>
    </message>
    <message>
        <source>Test %1</source>
        <translation>测试 %1</translation>
    </message>
    <message>
        <source>at node %1</source>
        <translation>在节点 %1</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>Commands cannot name this client yet: give it a name, with a double click among the sessions.</source>
        <translation>命令还无法指明这个客户端：请在会话列表中双击它，给它起个名字。</translation>
    </message>
    <message>
        <source>This client is cut off from all servers.</source>
        <translation>这个客户端已与所有服务器切断。</translation>
    </message>
</context>
<context>
    <name>ClientZnodeSource</name>
    <message>
        <source>Znode</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Children</source>
        <translation>子节点数</translation>
    </message>
    <message>
        <source>reading...</source>
        <translation>正在读取...</translation>
    </message>
</context>
<context>
    <name>ClientsPanel</name>
    <message>
        <source>&amp;Sessions</source>
        <translation>会话(&amp;S)</translation>
    </message>
    <message>
        <source>Connect a &amp;client</source>
        <translation>连接客户端(&amp;C)</translation>
    </message>
</context>
<context>
    <name>CodePanel</name>
    <message>
        <source>Client library</source>
        <translation>客户端库</translation>
    </message>
    <message>
        <source>Program</source>
        <translation>程序</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>No program can connect to this ensemble. The addresses are an example.</source>
        <translation>没有程序能连接到这个集群，地址只是示例。</translation>
    </message>
</context>
<context>
    <name>CodeText</name>
    <message>
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
</context>
<context>
    <name>CommandConsole</name>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Command, for example: kill leader</source>
        <translation>命令，例如：kill leader</translation>
    </message>
    <message>
        <source>Not done: %1</source>
        <translation>未执行：%1</translation>
    </message>
    <message>
        <source>Commands and answers</source>
        <translation>命令与回答</translation>
    </message>
    <message>
        <source>Every command stands here as text, typed or clicked, with its answer.</source>
        <translation>每条命令都以文字形式记在这里，无论是键入还是点击，并附其回答。</translation>
    </message>
    <message>
        <source>Show commands and answers</source>
        <translation>显示命令与回答</translation>
    </message>
    <message>
        <source>Commands and answers so far</source>
        <translation>至今的命令与回答</translation>
    </message>
    <message>
        <source>kill, restart, freeze, thaw NODES
cut, heal A-&gt;B or A&lt;-&gt;B; heal all
hold, release, deliver, drop, duplicate [KIND] A-&gt;B; hold timers NODES; fire TIMER NODES
disk NODES full, failing, slow N, hold, sync, crash N, poweroff N, lying, wipe, rot, ok
client NAME at NODES; client NAME: create PATH DATA
drop, expire, cut, heal client NAME; delay client NAME TIME
NODES: a number, several with commas, leader, all
Tab completes a word, Up and Down walk the history.</source>
        <translation>kill、restart、freeze、thaw NODES
cut、heal A-&gt;B 或 A&lt;-&gt;B；heal all
hold、release、deliver、drop、duplicate [KIND] A-&gt;B；hold timers NODES；fire TIMER NODES
disk NODES full、failing、slow N、hold、sync、crash N、poweroff N、lying、wipe、rot、ok
client NAME at NODES；client NAME: create PATH DATA
drop、expire、cut、heal client NAME；delay client NAME TIME
NODES：一个编号、以逗号分隔的多个编号、leader 或 all
Tab 补全单词，上下方向键翻阅历史。</translation>
    </message>
</context>
<context>
    <name>CompareBand</name>
    <message>
        <source>The story of the comparison</source>
        <translation>对比的经过</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>%1, from %2 to %3</source>
        <translation>%1，从 %2 到 %3</translation>
    </message>
    <message>
        <source>answers are still due</source>
        <translation>应答尚未到达</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a fault, how long it lasts</comment>
        <translation>%1，%2</translation>
    </message>
</context>
<context>
    <name>ComparePage</name>
    <message>
        <source>Compare</source>
        <translation>对比</translation>
    </message>
    <message>
        <source>Virtual time, the same for both systems</source>
        <translation>虚拟时间，两个系统相同</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Return</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>The reads and writes behind the figures: what proves a verdict, and which writes were lost</source>
        <translation>数字背后的读写：结论的依据，以及丢失了哪些写入</translation>
    </message>
    <message>
        <source>Returns to the present</source>
        <translation>回到现在</translation>
    </message>
    <message>
        <source>%1: the last writes that it lost</source>
        <translation>%1：最近丢失的写入</translation>
    </message>
    <message>
        <source>Web page (*.html);;PDF (*.pdf)</source>
        <translation>网页 (*.html);;PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Save report</source>
        <translation>保存报告</translation>
    </message>
    <message>
        <source>comparison</source>
        <comment>name of a file</comment>
        <translation>对比</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>未保存：%1</translation>
    </message>
    <message>
        <source>It stands beside this one.</source>
        <translation>它就在旁边。</translation>
    </message>
    <message>
        <source>One moment.</source>
        <translation>请稍候。</translation>
    </message>
    <message>
        <source>%1 goes through the same run</source>
        <comment>a system</comment>
        <translation>%1正在经历同样的运行过程</translation>
    </message>
    <message>
        <source>start, or start again</source>
        <translation>开始，或重新开始</translation>
    </message>
    <message>
        <source>pause and continue; Space too</source>
        <translation>暂停与继续；空格键亦可</translation>
    </message>
    <message>
        <source>cut 3 | 2</source>
        <translation>切成 3 | 2</translation>
    </message>
    <message>
        <source>cut 2 | 2 | 1: nobody has a majority</source>
        <translation>切成 2 | 2 | 1：谁都不占多数</translation>
    </message>
    <message>
        <source>crash the leader&apos;s node in both systems</source>
        <translation>让领导者所在的节点在两个系统中都崩溃</translation>
    </message>
    <message>
        <source>freeze the leader&apos;s node in both systems</source>
        <translation>在两个系统中都冻结领导者所在的节点</translation>
    </message>
    <message>
        <source>thaw everybody</source>
        <translation>解冻全部</translation>
    </message>
    <message>
        <source>restart all crashed nodes</source>
        <translation>重启所有崩溃的节点</translation>
    </message>
    <message>
        <source>heal all faults</source>
        <translation>恢复所有故障</translation>
    </message>
    <message>
        <source>Time stands. Space lets it run.</source>
        <translation>时间已停住。按空格键继续。</translation>
    </message>
    <message>
        <source>The comparison is still being computed. Try again in a moment.</source>
        <translation>对比仍在计算中，请稍后再试。</translation>
    </message>
</context>
<context>
    <name>ComparePane</name>
    <message>
        <source>Distance</source>
        <translation>距离</translation>
    </message>
    <message>
        <source>Shows what the distance between the nodes costs, in place of the nodes</source>
        <translation>不显示节点，改为显示节点间的距离要付出什么代价</translation>
    </message>
    <message>
        <source>Open in Explore</source>
        <translation>在探索中打开</translation>
    </message>
    <message>
        <source>Goes on with this system alone, from this very moment</source>
        <translation>从这一刻起，只用这一个系统继续</translation>
    </message>
    <message>
        <source>A click offers other systems, for the same run.</source>
        <translation>单击可选择其他系统，运行过程不变。</translation>
    </message>
</context>
<context>
    <name>CompareReport</name>
    <message>
        <source>Comparison</source>
        <translation>对比</translation>
    </message>
    <message>
        <source>Who answered</source>
        <translation>谁作了应答</translation>
    </message>
    <message>
        <source>What proves it</source>
        <translation>依据</translation>
    </message>
    <message>
        <source>What distance costs</source>
        <translation>距离的代价</translation>
    </message>
    <message>
        <source>Do it again</source>
        <translation>重做一遍</translation>
    </message>
    <message>
        <source>What the figures mean</source>
        <translation>各项数字的含义</translation>
    </message>
    <message>
        <source>Each system has %1 nodes. At each node, a reader and a writer that know no other node ask %2 times a second; %3 % of that are reads. The run took %4 s of virtual time.</source>
        <translation>每个系统有 %1 个节点。每个节点上有一个读客户端和一个写客户端，它们不认识其他节点，每秒共请求 %2 次，其中 %3% 是读取。运行了 %4 秒虚拟时间。</translation>
    </message>
    <message>
        <source>Each mark is a node at one distance.</source>
        <translation>每个标记是一个节点在某一距离下的表现。</translation>
    </message>
    <message>
        <source>Save these lines as a file, and run %1 with it. Every figure will be the same.</source>
        <translation>把下面几行存为文件，用 %1 运行它。每个数字都会相同。</translation>
    </message>
    <message>
        <source>Time from a request to its answer, in the whole run. Half of the writes took no longer than the first figure.</source>
        <translation>整个运行中从请求到应答的时间。一半的写入不超过第一个数字。</translation>
    </message>
    <message>
        <source>It stops while a fault lasts: %1.</source>
        <translation>运行结束时故障仍在：%1。</translation>
    </message>
    <message>
        <source>%1: the last writes that it lost</source>
        <translation>%1：最近丢失的写入</translation>
    </message>
    <message>
        <source>What the run says about CAP</source>
        <translation>这次运行对 CAP 说明了什么</translation>
    </message>
    <message>
        <source>The systems</source>
        <translation>参与对比的系统</translation>
    </message>
    <message>
        <source>Cut by cut</source>
        <translation>每一次切断</translation>
    </message>
    <message>
        <source>The whole run</source>
        <translation>整个运行</translation>
    </message>
    <message>
        <source>no write confirmed at %1</source>
        <translation>%1 没有确认任何写入</translation>
    </message>
    <message>
        <source>old reads: %1</source>
        <translation>过时读取：%1</translation>
    </message>
    <message>
        <source>writes at risk: %1</source>
        <translation>有风险的写入：%1</translation>
    </message>
    <message>
        <source>lost writes: %1</source>
        <translation>丢失的写入：%1</translation>
    </message>
    <message>
        <source>no answer was due</source>
        <translation>没有到期的应答</translation>
    </message>
    <message>
        <source>%1 % answered</source>
        <translation>应答了 %1 %</translation>
    </message>
    <message>
        <source>%1 to %2 s</source>
        <translation>%1 到 %2 秒</translation>
    </message>
    <message>
        <source>Cut %1</source>
        <translation>切成 %1</translation>
    </message>
    <message>
        <source>nodes %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>A row counts the requests that were sent and due during its cut. A node that is cut off may still answer reads until it notices.</source>
        <translation>每一行统计在该次切断期间发出且到期的请求。被切断的节点在察觉之前仍可能应答读取。</translation>
    </message>
    <message>
        <source>Green: all running nodes answer.</source>
        <translation>绿色：所有运行中的节点都应答。</translation>
    </message>
    <message>
        <source>Yellow: some answer reads, but no writes.</source>
        <translation>黄色：有节点只应答读取，不应答写入。</translation>
    </message>
    <message>
        <source>Red: a running node does not answer, or no node is running.</source>
        <translation>红色：有运行中的节点不应答，或没有节点在运行。</translation>
    </message>
    <message>
        <source>Time runs to the right, up to the blue line.</source>
        <translation>时间向右推进，到蓝线为止。</translation>
    </message>
    <message>
        <source>In numbers</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>not counted while crashed or frozen: %1</source>
        <translation>崩溃或冻结期间不计入：%1</translation>
    </message>
    <message>
        <source>Lost writes here are those that were overwritten from the other side of the partition.</source>
        <translation>这里丢失的写入是指被网络分区另一侧覆盖的写入。</translation>
    </message>
    <message>
        <source>The share of all requests that succeeded within their deadline. Requests to crashed or frozen nodes are not counted.</source>
        <translation>所有请求中在期限内成功的比例。发往已崩溃或已冻结节点的请求不计入。</translation>
    </message>
</context>
<context>
    <name>CompareRow</name>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Cut 3 | 2</source>
        <translation>切成 3 | 2</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>%1 requests a second at each node, %2 % of them reads</source>
        <translation>每个节点每秒 %1 个请求，其中 %2 % 是读取</translation>
    </message>
    <message>
        <source>The systems are starting.</source>
        <translation>两个系统正在启动。</translation>
    </message>
    <message>
        <source>Press Start first.</source>
        <translation>请先按“开始”。</translation>
    </message>
    <message>
        <source>The comparison is over. Start again begins a new one.</source>
        <translation>对比已结束。“重新开始”会再来一次。</translation>
    </message>
    <message>
        <source>Both systems begin anew, and get the same requests</source>
        <translation>两个系统从头开始，并收到相同的请求</translation>
    </message>
    <message>
        <source>Save report...</source>
        <translation>保存报告...</translation>
    </message>
    <message>
        <source>This is the past. Return first.</source>
        <translation>这是过去。请先返回。</translation>
    </message>
    <message>
        <source>Cuts the same links in both systems. The arrow has other faults.</source>
        <translation>在两个系统中切断相同的链路。箭头里有其他故障。</translation>
    </message>
    <message>
        <source>Nothing is broken.</source>
        <translation>没有什么需要恢复。</translation>
    </message>
    <message>
        <source>Ends all faults in both systems</source>
        <translation>结束两个系统中的所有故障</translation>
    </message>
    <message>
        <source>Saves what happened so far as a web page or as PDF: verdicts, figures, and how to repeat it</source>
        <translation>把到目前为止的经过存为网页或 PDF：结论、数据，以及如何重做</translation>
    </message>
    <message>
        <source>Open report</source>
        <translation>打开报告</translation>
    </message>
    <message>
        <source>Cuts happen. You choose only what to give up in one.</source>
        <translation>切断总会发生。能选的只是切断时放弃什么。</translation>
    </message>
</context>
<context>
    <name>CompareWords</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>nodes %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>Answered</source>
        <translation>已应答</translation>
    </message>
    <message>
        <source>Requests that were done within their deadline, of those of the last two seconds. Since the start: %1 of %2.</source>
        <translation>最近两秒的请求中按时完成的那些。从开始到现在：%2 个中的 %1 个。</translation>
    </message>
    <message>
        <source>...</source>
        <comment>not known yet</comment>
        <translation>……</translation>
    </message>
    <message>
        <source>the next answers are not due yet</source>
        <translation>下一批应答还没到期限</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>every node answers</source>
        <translation>每个节点都应答</translation>
    </message>
    <message>
        <source>Consistency</source>
        <translation>一致性</translation>
    </message>
    <message>
        <source>The strongest promise about the order of reads and writes that everything the clients have seen since the start agrees with.</source>
        <translation>关于读写次序、与客户端从开始以来所见全部相符的最强保证。</translation>
    </message>
    <message>
        <source>linearizable</source>
        <translation>线性一致</translation>
    </message>
    <message>
        <source>so far every read was up to date</source>
        <translation>到现在为止，每次读取都是最新的</translation>
    </message>
    <message>
        <source>sequential</source>
        <translation>顺序一致</translation>
    </message>
    <message>
        <source>reads lag, but one order explains them all</source>
        <translation>读取有滞后，但一种次序能解释全部</translation>
    </message>
    <message>
        <source>per session</source>
        <translation>会话内一致</translation>
    </message>
    <message>
        <source>no single order explains all reads</source>
        <translation>没有一种次序能解释全部读取</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>a client saw a value go back</source>
        <translation>有客户端看到值倒退</translation>
    </message>
    <message>
        <source>Old reads</source>
        <translation>过时读取</translation>
    </message>
    <message>
        <source>Reads since the start that showed a value although a newer write had been confirmed before the read began.</source>
        <translation>从开始以来，在读取之前已有更新的写入得到确认、却仍读到旧值的次数。</translation>
    </message>
    <message>
        <source>no read missed a confirmed write</source>
        <translation>没有读取漏掉已确认的写入</translation>
    </message>
    <message>
        <source>Lost writes</source>
        <translation>丢失的写入</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>%1 a write</source>
        <translation>写入 %1</translation>
    </message>
    <message>
        <source>99 of 100 within %1; a read takes %2</source>
        <translation>100 次中 99 次在 %1 以内；读取 %2</translation>
    </message>
    <message>
        <source>AP store</source>
        <translation>AP 存储</translation>
    </message>
    <message>
        <source>ZAB</source>
        <translation>ZAB</translation>
    </message>
    <message>
        <source>no node answers</source>
        <translation>没有节点应答</translation>
    </message>
    <message>
        <source>%1 of %2 nodes answer</source>
        <translation>%2 个节点中 %1 个应答</translation>
    </message>
    <message>
        <source>reads only at %1</source>
        <translation>%1 只应答读取</translation>
    </message>
    <message>
        <source>all nodes answer</source>
        <translation>所有节点都应答</translation>
    </message>
    <message>
        <source>Ready.</source>
        <translation>准备就绪。</translation>
    </message>
    <message>
        <source>The same clients will ask both systems, and the same cut will hit both.</source>
        <translation>相同的客户端将请求两个系统，相同的切断将影响两者。</translation>
    </message>
    <message>
        <source>The next answers are not due yet.</source>
        <translation>下一批应答还没到期限。</translation>
    </message>
    <message>
        <source>The comparison is over.</source>
        <translation>对比已结束。</translation>
    </message>
    <message>
        <source>Start again begins a new one.</source>
        <translation>“重新开始”会再来一次。</translation>
    </message>
    <message>
        <source>Healed.</source>
        <translation>已恢复。</translation>
    </message>
    <message>
        <source>No fault.</source>
        <translation>没有故障。</translation>
    </message>
    <message>
        <source>a write to %1 takes %2</source>
        <translation>写入 %1需要 %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n confirmed write(s) at risk</source>
        <translation>
            <numerusform>%1有 %n 个已确认的写入有风险</numerusform>
        </translation>
    </message>
    <message>
        <source>; </source>
        <comment>between the parts of a sentence</comment>
        <translation>；</translation>
    </message>
    <message>
        <source>Press Start. Each node then gets %1 requests a second, from a reader and a writer that know no other node.</source>
        <translation>请按“开始”。每个节点每秒将收到 %1 个请求，来自一个读客户端和一个写客户端，它们不认识其他节点。</translation>
    </message>
    <message>
        <source>no confirmed write is gone</source>
        <translation>没有已确认的写入丢失</translation>
    </message>
    <message>
        <source>%1 has no confirmed write at risk</source>
        <translation>%1没有已确认的写入有风险</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>servers that answer</comment>
        <translation>%2 个中 %1 个</translation>
    </message>
    <message>
        <source>reads only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>the sides exchange their writes</source>
        <translation>两侧正在交换写入</translation>
    </message>
    <message>
        <source>the AP store</source>
        <comment>within a sentence</comment>
        <translation>AP 存储</translation>
    </message>
    <message>
        <source>ZAB</source>
        <comment>within a sentence</comment>
        <translation>ZAB </translation>
    </message>
    <message>
        <source>The sides exchange their writes.</source>
        <translation>两侧正在交换写入。</translation>
    </message>
    <message>
        <source>since the start, the oldest by %1</source>
        <translation>从开始算起，最旧的过时 %1</translation>
    </message>
    <message>
        <source>%1 at risk</source>
        <translation>%1 个有风险</translation>
    </message>
    <message>
        <source>%1 answered nobody</source>
        <translation>%1没有应答任何请求</translation>
    </message>
    <message>
        <source>%1 answered nobody at %2</source>
        <translation>%1在%2 没有应答任何请求</translation>
    </message>
    <message>
        <source>%1 left requests at %2 without an answer</source>
        <translation>%1在%2 有请求未获应答</translation>
    </message>
    <message>
        <source>%1 answered everywhere</source>
        <translation>%1处处都应答了</translation>
    </message>
    <message>
        <source>%1 has lost no confirmed write</source>
        <translation>%1没有丢失已确认的写入</translation>
    </message>
    <message numerus="yes">
        <source>%1 has lost %n confirmed write(s)</source>
        <translation>
            <numerusform>%1丢失了 %n 个已确认的写入</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2 of them to the other side of a cut</source>
        <translation>%1，其中 %2 个输给了切断的另一侧</translation>
    </message>
    <message>
        <source>Every node takes reads and writes without asking another one. That is the A of CAP, for available. During a cut the sides go apart, and afterwards one value wins.</source>
        <translation>每个节点都不问别人就接受读写。这就是 CAP 中的 A，即可用。切断期间两侧各走各的，之后只有一个值胜出。</translation>
    </message>
    <message>
        <source>answers everywhere (AP)</source>
        <translation>处处应答 (AP)</translation>
    </message>
    <message>
        <source>its consistency is %1: %2</source>
        <comment>the consistency, why no other</comment>
        <translation>它的一致性是%1：%2</translation>
    </message>
    <message>
        <source>Cut %1</source>
        <comment>sizes of the sides</comment>
        <translation>切成 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n fault(s)</source>
        <translation>
            <numerusform>%n 个故障</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 lets a client go back: it had seen a newer value before</source>
        <comment>within a sentence</comment>
        <translation>%1 让一个客户端倒退了：它先前已看到更新的值</translation>
    </message>
    <message>
        <source>%1 is not linearizable: the last line shows a value that had been replaced before</source>
        <translation>%1 不是线性一致的：最后一行读到的值此前已被取代</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>空</translation>
    </message>
    <message>
        <source>from %1 s: %2</source>
        <translation>从 %1 秒起：%2</translation>
    </message>
    <message>
        <source>%1 to %2 s: %3</source>
        <translation>%1 到 %2 秒：%3</translation>
    </message>
    <message>
        <source>This was at %1.</source>
        <comment>a time</comment>
        <translation>这是 %1 时的情形。</translation>
    </message>
    <message>
        <source>Time waits until you return.</source>
        <translation>时间会停下，等你返回。</translation>
    </message>
    <message>
        <source>no write is answered at %1</source>
        <translation>%1 不应答写入</translation>
    </message>
    <message>
        <source>no read is answered at %1</source>
        <translation>%1 不应答读取</translation>
    </message>
    <message>
        <source>Time from a request to its answer, since the last fault or healing. Half of the writes took no longer than the first figure.</source>
        <translation>从请求到应答的时间，自上一次故障或恢复算起。一半的写入不超过第一个数字。</translation>
    </message>
    <message>
        <source>%1 took no write</source>
        <translation>%1没有接受任何写入</translation>
    </message>
    <message>
        <source>%1 took no write at %2</source>
        <translation>%1在%2 没有接受任何写入</translation>
    </message>
    <message>
        <source>%1 answered no read at %2</source>
        <translation>%1在%2 没有应答任何读取</translation>
    </message>
    <message>
        <source>both systems answered everywhere</source>
        <translation>两个系统处处都应答了</translation>
    </message>
    <message>
        <source>shortly before that, %1</source>
        <translation>就在那之前，%1</translation>
    </message>
    <message>
        <source>in the last two seconds, %1</source>
        <translation>最近两秒，%1</translation>
    </message>
    <message>
        <source>since the healing, %1</source>
        <translation>恢复以来，%1</translation>
    </message>
    <message>
        <source>since then, %1</source>
        <translation>从那以后，%1</translation>
    </message>
    <message>
        <source>for example, %1</source>
        <comment>a lost write</comment>
        <translation>例如，%1</translation>
    </message>
    <message>
        <source>Why? leads to that moment.</source>
        <translation>“为什么？”可带你回到那一刻。</translation>
    </message>
    <message>
        <source>Reads come from the nearest node, and may lag.</source>
        <translation>读取来自最近的节点，可能滞后。</translation>
    </message>
    <message>
        <source>Here each client sends a sync before it reads. Its node then first catches up with the leader, so reads take longer, and a side without a leader answers none. Only a leader that does not know yet that it is cut off can still show the past.</source>
        <translation>这里每个客户端在读取前先发送 sync。它的节点会先追上领导者，所以读取更慢，没有领导者的一侧不应答读取。只有还不知道自己已被切断的领导者，才可能仍显示过去。</translation>
    </message>
    <message>
        <source>ZAB with sync</source>
        <translation>ZAB，先同步再读</translation>
    </message>
    <message>
        <source>ZAB, read-only</source>
        <translation>ZAB，只读</translation>
    </message>
    <message>
        <source>AP store, siblings</source>
        <translation>AP 存储，兄弟值</translation>
    </message>
    <message>
        <source>Leaderless r=%1 w=%2</source>
        <translation>无领导者 r=%1 w=%2</translation>
    </message>
    <message>
        <source>ZAB with sync</source>
        <comment>within a sentence</comment>
        <translation>先同步再读的 ZAB </translation>
    </message>
    <message>
        <source>ZAB in read-only mode</source>
        <comment>within a sentence</comment>
        <translation>只读模式的 ZAB </translation>
    </message>
    <message>
        <source>the store with siblings</source>
        <comment>within a sentence</comment>
        <translation>带兄弟值的存储</translation>
    </message>
    <message>
        <source>the leaderless store</source>
        <comment>within a sentence</comment>
        <translation>无领导者存储</translation>
    </message>
    <message>
        <source>reads everywhere</source>
        <translation>处处可读</translation>
    </message>
    <message>
        <source>keeps both (AP)</source>
        <translation>两个都保留 (AP)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes each</source>
        <translation>
            <numerusform>每次 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, and %2 at %3</source>
        <comment>a write takes so long, and longer at these nodes</comment>
        <translation>%1，在%3为 %2</translation>
    </message>
    <message>
        <source>%1 of %2 write</source>
        <comment>servers that take writes</comment>
        <translation>%1/%2 可写</translation>
    </message>
    <message>
        <source>%1 to a quorum and back</source>
        <comment>a time</comment>
        <translation>到法定人数往返 %1</translation>
    </message>
    <message>
        <source>No fault for the moment.</source>
        <translation>暂时没有故障。</translation>
    </message>
    <message>
        <source>The next one comes at %1. Heal prevents it.</source>
        <comment>a time</comment>
        <translation>下一次故障在 %1。点“恢复”可以取消它。</translation>
    </message>
    <message numerus="yes">
        <source>%n time(s) clients found several, as %1</source>
        <translation>
            <numerusform>客户端 %n 次读到多个值，如 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Far away: %1</source>
        <comment>the nodes</comment>
        <translation>距离很远：%1</translation>
    </message>
    <message numerus="yes">
        <source>%1 has lost %n confirmed write(s) to the other side</source>
        <translation>
            <numerusform>%1丢失了 %n 个已确认的写入，被另一侧取代</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not linearizable: no order of these lines agrees with their times</source>
        <translation>%1 不是线性一致的：这几行没有哪种顺序与它们的时间相符</translation>
    </message>
    <message>
        <source>%1 answered %2 % of the requests at %3, and %4 % elsewhere</source>
        <translation>%1在%3应答了 %2 % 的请求，在其他节点应答了 %4 %</translation>
    </message>
    <message>
        <source>Here a node without a leader still answers reads, of clients that open a read-only session there, from two seconds after it lost its leader. What they read may be old, or never have been confirmed.</source>
        <translation>这里没有领导者的节点仍会应答读取，从失去领导者两秒后开始，只要客户端在那里打开只读会话。读到的可能是旧值，也可能从未得到确认。</translation>
    </message>
    <message>
        <source>gone once the cut heals</source>
        <translation>切断恢复后就会消失</translation>
    </message>
    <message>
        <source>availability for a while</source>
        <translation>一段时间的可用性</translation>
    </message>
    <message>
        <source>availability at all nodes</source>
        <translation>所有节点的可用性</translation>
    </message>
    <message>
        <source>availability at %1</source>
        <translation>%1 的可用性</translation>
    </message>
    <message>
        <source>confirmed writes</source>
        <translation>已确认的写入</translation>
    </message>
    <message>
        <source>consistency</source>
        <translation>一致性</translation>
    </message>
    <message>
        <source>fresh reads</source>
        <translation>“读到最新值”</translation>
    </message>
    <message>
        <source>CAP, cut %1: %2.</source>
        <translation>CAP，切成 %1：%2。</translation>
    </message>
    <message>
        <source>too few answers were due to tell what it costs</source>
        <translation>到期的应答还太少，看不出代价</translation>
    </message>
    <message>
        <source>no client of %1 noticed it</source>
        <translation>%1的客户端都没有察觉</translation>
    </message>
    <message>
        <source>%1 gave up %2</source>
        <translation>%1放弃了%2</translation>
    </message>
    <message>
        <source>%1 gave up %2, and %3</source>
        <translation>%1放弃了%2，以及%3</translation>
    </message>
    <message>
        <source>CAP asks what a system gives up during a cut. So far no cut has divided the nodes.</source>
        <translation>CAP 问的是系统在切断期间放弃什么。到现在还没有切断把节点分开。</translation>
    </message>
    <message>
        <source>no node takes a write</source>
        <translation>没有节点接受写入</translation>
    </message>
    <message>
        <source>no answer at %1</source>
        <translation>%1 不应答任何请求</translation>
    </message>
    <message>
        <source>answers are missing at every node</source>
        <translation>每个节点都有请求未获应答</translation>
    </message>
    <message>
        <source>answers are missing at %1</source>
        <translation>%1 有请求未获应答</translation>
    </message>
    <message>
        <source>%1 lost, %2 at risk</source>
        <comment>numbers of writes</comment>
        <translation>丢失 %1，有风险 %2</translation>
    </message>
    <message>
        <source>key %1 = %2 of node %3 is gone</source>
        <translation>节点 %3 的键 %1 = %2 已丢失</translation>
    </message>
    <message>
        <source>key %1 = %2 of node %3 gave way to %4, never confirmed</source>
        <translation>节点 %3 的键 %1 = %2 被从未确认的 %4 取代</translation>
    </message>
    <message>
        <source>key %1 = %2 of node %3 gave way to %4</source>
        <translation>节点 %3 的键 %1 = %2 被 %4 取代</translation>
    </message>
    <message>
        <source>key %1 = %2, confirmed at node %3, is gone</source>
        <translation>键 %1 = %2，在节点 %3 已确认，现在没了</translation>
    </message>
    <message>
        <source>key %1 = %2, confirmed at node %3, gave way to %4, which was not</source>
        <translation>键 %1 = %2，在节点 %3 已确认，被未确认的 %4 取代</translation>
    </message>
    <message>
        <source>key %1 = %2, confirmed at node %3, gave way to %4</source>
        <translation>键 %1 = %2，在节点 %3 已确认，被 %4 取代</translation>
    </message>
    <message>
        <source>%1 (CP for writes only)</source>
        <translation>%1（仅写入是 CP）</translation>
    </message>
    <message>
        <source>node %1 writes key %2 = %3</source>
        <translation>节点 %1 写入键 %2 = %3</translation>
    </message>
    <message>
        <source>node %1 reads key %2 = %3</source>
        <translation>节点 %1 读到键 %2 = %3</translation>
    </message>
    <message>
        <source>The protocol of ZooKeeper. A leader orders all writes, and a quorum confirms each, so a side without a quorum takes none. For writes that is the C of CAP, for consistent, and only for them is ZAB called CP: no quorum confirms a read, so ZAB as a whole is not linearizable.</source>
        <translation>ZooKeeper 的协议。领导者给所有写入排序，每个写入由法定人数确认，所以没有法定人数的一侧不接受写入。对写入来说，这就是 CAP 中的 C，即一致；说 ZAB 是 CP 也只就写入而言：读取不经法定人数确认，所以 ZAB 整体上不是线性一致的。</translation>
    </message>
    <message>
        <source>needs a majority (CP for writes)</source>
        <translation>需要多数节点（写入是 CP）</translation>
    </message>
    <message>
        <source>syncs first (CP for writes)</source>
        <translation>先 sync（写入是 CP）</translation>
    </message>
    <message>
        <source>CAP is no choice of two out of three. Cuts (P) happen, and during one no system can both answer every request at every node (availability, A) and act as one single copy (consistency, C). A system can also give up some of both. &quot;Fresh reads&quot; are a part of C: a system that gives up only these keeps one order of writes, but may show an old value.</source>
        <translation>CAP 不是三选二。切断（P）总会发生，而在切断期间，没有系统能既在每个节点应答每个请求（可用性，A），又表现得像只有一份副本（一致性，C）。系统也可能两者各放弃一部分。“读到最新值”是 C 的一部分：只放弃它的系统仍保持写入的唯一次序，但可能读到旧值。</translation>
    </message>
    <message>
        <source>Requests to crashed or frozen nodes are not counted.</source>
        <translation>发往已崩溃或已冻结节点的请求不计入。</translation>
    </message>
    <message>
        <source>no node is running</source>
        <translation>没有节点在运行</translation>
    </message>
    <message>
        <source>every running node answers</source>
        <translation>每个运行中的节点都应答</translation>
    </message>
    <message>
        <source>monotonic reads; perhaps sequential</source>
        <translation>单调读；也许顺序一致</translation>
    </message>
    <message>
        <source>Acknowledged writes that are gone. A write is lost if it is overwritten from the other side of a partition, if it is overwritten by a write that was acknowledged before it began, or if disks lose it. A write is at risk if healing the partition now would lose it. Writes that are overwritten by a concurrent write without a partition are counted separately, because clients cannot tell that from an ordinary overwrite.</source>
        <translation>已确认却消失了的写入。写入在以下情况下算作丢失：被网络分区另一侧的写入覆盖，被在它开始之前就已确认的写入覆盖，或者因磁盘丢失数据而消失。如果分区此刻恢复就会丢失，则该写入有风险。没有分区时被并发写入覆盖的写入单独计数，因为客户端无法把它与普通的覆盖区分开。</translation>
    </message>
    <message>
        <source>overwritten by concurrent writes: %1</source>
        <translation>被并发写入覆盖：%1</translation>
    </message>
    <message>
        <source>p99 %1; no read was answered</source>
        <translation>P99 %1；没有读取得到应答</translation>
    </message>
    <message>
        <source>%1 had no running node</source>
        <translation>%1 没有运行中的节点</translation>
    </message>
    <message>
        <source>%1 answered %2 % of the requests at %3, and %4 % at the other running nodes</source>
        <translation>%1 在%3 应答了 %2 % 的请求，在其他运行中的节点应答了 %4 %</translation>
    </message>
    <message>
        <source>%1 answered at every running node</source>
        <translation>%1 在每个运行中的节点都应答了</translation>
    </message>
    <message>
        <source>key %1 = %2, acknowledged at node %3, was overwritten by the earlier write %4</source>
        <translation>键 %1 = %2 已在节点 %3 确认，却被更早的写入 %4 覆盖</translation>
    </message>
    <message>
        <source>Every node takes reads and writes without asking another one. That is the A of CAP, for available. Concurrent writes are kept as siblings, so a write is lost only if disks lose it. After a partition, a read can return several values. A write replaces the values that its client has read, so each client reads before it writes.</source>
        <translation>每个节点不询问其他节点就处理读写。这就是 CAP 中的 A，即可用性。并发写入作为兄弟值保留，所以只有磁盘丢失数据时才会丢失写入。网络分区之后，一次读取可能返回多个值。写入会取代其客户端读到过的值，所以每个客户端先读后写。</translation>
    </message>
    <message>
        <source>There is no leader. A read needs %1 nodes and a write needs %2, so a side with fewer nodes cannot answer that kind of request. An unacknowledged write can still take effect.</source>
        <translation>没有 Leader。读取需要 %1 个节点，写入需要 %2 个，所以节点不足的一侧无法应答相应的请求。未确认的写入仍可能生效。</translation>
    </message>
    <message>
        <source>Concurrent writes are kept as siblings.</source>
        <translation>并发写入作为兄弟值保留。</translation>
    </message>
    <message>
        <source>The write with the latest timestamp wins. With clock skew, that can be an earlier write.</source>
        <translation>时间戳最晚的写入胜出。有时钟偏差时，胜出的可能是较早的写入。</translation>
    </message>
    <message>
        <source>CAP, cut %1 combined with the failure of %2: %3.</source>
        <translation>CAP，切成 %1，同时%2 发生故障：%3。</translation>
    </message>
    <message>
        <source>less than 1 ms</source>
        <translation>不到 1 毫秒</translation>
    </message>
    <message>
        <source>%1 in total, none due to the last partition</source>
        <translation>%1（累计），均与最近一次分区无关</translation>
    </message>
    <message>
        <source>%1 in total, %2 due to the last partition</source>
        <translation>%1（累计），其中 %2 个由最近一次分区造成</translation>
    </message>
    <message>
        <source>No node is running</source>
        <translation>没有节点在运行</translation>
    </message>
    <message>
        <source>No node
is running</source>
        <translation>没有节点
在运行</translation>
    </message>
</context>
<context>
    <name>ComparedPicture</name>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>A right click offers faults. They hit both systems.</source>
        <translation>右键单击可选择故障，两个系统会同时受到影响。</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>No longer delayed</source>
        <translation>不再延迟</translation>
    </message>
    <message>
        <source>Delay by 100 ms each way</source>
        <translation>每个方向延迟 100 毫秒</translation>
    </message>
    <message>
        <source>Node &amp;%1</source>
        <translation>节点 &amp;%1</translation>
    </message>
    <message>
        <source>Node %1, in both systems</source>
        <translation>节点 %1，两个系统中都是</translation>
    </message>
    <message>
        <source>Link %1 ↔ %2, in both systems</source>
        <translation>链路 %1 ↔ %2，两个系统中都是</translation>
    </message>
    <message>
        <source>What the clients on this side read last, from one of the keys that they write. The writes are numbered, so a greater number is a later write.</source>
        <translation>这一侧的客户端最近读到的值，来自它们写入的一个键。写入按顺序编号，数字越大，写入越晚。</translation>
    </message>
    <message>
        <source>key %1 = %2</source>
        <translation>键 %1 = %2</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>没有应答</translation>
    </message>
</context>
<context>
    <name>ConfigScene</name>
    <message>
        <source>No program reads a value yet. The configuration of any program appears here by itself.</source>
        <translation>还没有程序读取配置值。任何程序的配置都会自动出现在这里。</translation>
    </message>
    <message>
        <source>a watch says that the value has changed, and not to what</source>
        <translation>监听只说值变了，不说变成了什么</translation>
    </message>
    <message>
        <source>Values, the newest at the right</source>
        <translation>配置值，最新的在右边</translation>
    </message>
    <message>
        <source>(empty)</source>
        <comment>a value</comment>
        <translation>（空）</translation>
    </message>
    <message>
        <source>set by %1</source>
        <translation>由 %1 设置</translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) have it</source>
        <translation>
            <numerusform>%n 个客户端有它</numerusform>
        </translation>
    </message>
    <message>
        <source>nobody has it now</source>
        <translation>现在没有人用它</translation>
    </message>
    <message>
        <source>nobody has it yet</source>
        <translation>还没有人读到</translation>
    </message>
    <message>
        <source>nobody ever saw it</source>
        <translation>从没有人见过</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>zxid %1</source>
        <translation>zxid %1</translation>
    </message>
    <message>
        <source>frozen</source>
        <comment>a client</comment>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>has an older value</source>
        <translation>还是更旧的值</translation>
    </message>
    <message>
        <source>still has %1</source>
        <translation>还在用 %1</translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation>已是最新</translation>
    </message>
</context>
<context>
    <name>ConnectDialog</name>
    <message>
        <source>Look into a running ZooKeeper</source>
        <translation>查看运行中的 ZooKeeper</translation>
    </message>
    <message>
        <source>Its address, as a client has it: host:port,host:port/path. Nothing is changed there unless you allow it.</source>
        <translation>它的地址，与客户端所用的相同：host:port,host:port/path。未经你允许，不会作任何修改。</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>red</source>
        <translation>红色</translation>
    </message>
    <message>
        <source>orange</source>
        <translation>橙色</translation>
    </message>
    <message>
        <source>green</source>
        <translation>绿色</translation>
    </message>
    <message>
        <source>blue</source>
        <translation>蓝色</translation>
    </message>
    <message>
        <source>violet</source>
        <translation>紫色</translation>
    </message>
    <message>
        <source>The servers speak &amp;TLS</source>
        <translation>服务器使用 &amp;TLS</translation>
    </message>
    <message>
        <source>such as Production; may stay empty</source>
        <translation>例如“生产环境”；可以留空</translation>
    </message>
    <message>
        <source>The address then names their secureClientPort.</source>
        <translation>这时地址里写的是服务器的 secureClientPort。</translation>
    </message>
    <message>
        <source>&amp;Address</source>
        <translation>地址(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>C&amp;olour</source>
        <translation>颜色(&amp;O)</translation>
    </message>
    <message>
        <source>Ensembles of the last times</source>
        <translation>最近用过的集群</translation>
    </message>
    <message>
        <source>&amp;Remove from the list</source>
        <translation>从列表中移除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Trusted certificates</source>
        <translation>信任的证书(&amp;T)</translation>
    </message>
    <message>
        <source>PEM; empty: the system&apos;s</source>
        <translation>PEM；留空：系统的证书</translation>
    </message>
    <message>
        <source>O&amp;wn certificate</source>
        <translation>自己的证书(&amp;W)</translation>
    </message>
    <message>
        <source>PEM or PKCS #12; may stay empty</source>
        <translation>PEM 或 PKCS #12；可以留空</translation>
    </message>
    <message>
        <source>Its &amp;key</source>
        <translation>它的密钥(&amp;K)</translation>
    </message>
    <message>
        <source>PEM; empty: in the same file</source>
        <translation>PEM；留空：在同一个文件里</translation>
    </message>
    <message>
        <source>is saved nowhere</source>
        <translation>不会保存</translation>
    </message>
    <message>
        <source>&amp;Passphrase</source>
        <translation>密钥口令(&amp;P)</translation>
    </message>
    <message>
        <source>Each server&apos;s certificate must have its &amp;host name</source>
        <translation>服务器的证书必须写有它的主机名(&amp;H)</translation>
    </message>
    <message>
        <source>Browse...</source>
        <translation>浏览...</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
</context>
<context>
    <name>ConnectionPanel</name>
    <message>
        <source>no session yet</source>
        <translation>尚无会话</translation>
    </message>
    <message>
        <source>Connect string</source>
        <translation>连接串</translation>
    </message>
    <message>
        <source>Connected clients</source>
        <translation>已连接的客户端</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>not listening yet</source>
        <translation>尚未监听端口</translation>
    </message>
    <message>
        <source>Copy the connect string</source>
        <translation>复制连接串</translation>
    </message>
    <message>
        <source>Client library</source>
        <translation>客户端库</translation>
    </message>
    <message>
        <source>Line for the client library</source>
        <translation>客户端库所用的一行</translation>
    </message>
    <message>
        <source>Copy the line</source>
        <translation>复制这一行</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>尚不清楚</translation>
    </message>
    <message>
        <source>No outside client is connected. Type the line for zkCli.sh or the C client into a terminal, and put the others into your program.</source>
        <translation>没有外部客户端连接。zkCli.sh 和 C 客户端的命令在终端里输入，其余的写进你的程序。</translation>
    </message>
</context>
<context>
    <name>CreateZnodeDialog</name>
    <message>
        <source>New znode under %1</source>
        <translation>在 %1 下新建 znode</translation>
    </message>
    <message>
        <source>data (may stay empty)</source>
        <translation>数据（可留空）</translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>创建(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Data</source>
        <translation>数据(&amp;D)</translation>
    </message>
    <message>
        <source>Creates %1 followed by ten digits.</source>
        <translation>将创建 %1 加十位数字。</translation>
    </message>
    <message>
        <source>Creates %1.</source>
        <translation>将创建 %1。</translation>
    </message>
    <message>
        <source>Not a znode path: %1.</source>
        <translation>不是有效的 znode 路径：%1。</translation>
    </message>
    <message>
        <source>Give it a name.</source>
        <translation>请输入名称。</translation>
    </message>
    <message>
        <source>The data above is &amp;hex</source>
        <translation>以上数据为十六进制(&amp;H)</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>&amp;Mode</source>
        <translation>模式(&amp;M)</translation>
    </message>
    <message>
        <source>Gone &amp;after</source>
        <translation>存活时间(&amp;A)</translation>
    </message>
    <message>
        <source>AC&amp;L</source>
        <translation>ACL(&amp;L)</translation>
    </message>
    <message>
        <source>Persistent: stays until it is deleted</source>
        <translation>持久：保留到被删除为止</translation>
    </message>
    <message>
        <source>Persistent sequential: the leader appends a number</source>
        <translation>持久顺序：由领导者追加序号</translation>
    </message>
    <message>
        <source>Ephemeral: goes when this window&apos;s session ends</source>
        <translation>临时：本窗口的会话结束时消失</translation>
    </message>
    <message>
        <source>Ephemeral sequential</source>
        <translation>临时顺序</translation>
    </message>
    <message>
        <source>Container: goes after its last child</source>
        <translation>容器：最后一个子节点消失后随之消失</translation>
    </message>
    <message>
        <source>TTL: goes when childless and unchanged for a time</source>
        <translation>TTL：无子节点且一段时间未变更时消失</translation>
    </message>
    <message>
        <source>TTL sequential</source>
        <translation>TTL 顺序</translation>
    </message>
    <message>
        <source>Not hex: pairs of the digits 0-9 and a-f are needed.</source>
        <translation>不是十六进制：需要成对的 0-9 和 a-f 数字。</translation>
    </message>
    <message>
        <source>Not an ACL: it is like world:anyone:r or auth::cdrwa, several joined by commas.</source>
        <translation>不是有效的 ACL：形如 world:anyone:r 或 auth::cdrwa，多个以逗号连接。</translation>
    </message>
    <message>
        <source>⚠ Not created: %1.</source>
        <translation>⚠ 未创建：%1。</translation>
    </message>
    <message>
        <source>name, or a/b</source>
        <translation>名称，或 a/b</translation>
    </message>
    <message>
        <source>a/b stands for b below a, which exists</source>
        <translation>a/b 表示已有节点 a 下的 b</translation>
    </message>
    <message>
        <source>⚠ Perhaps not created: %1.</source>
        <translation>⚠ 可能未创建：%1。</translation>
    </message>
    <message>
        <source>Discard the new znode?</source>
        <translation>放弃这个新的 znode？</translation>
    </message>
    <message>
        <source>Late&amp;r</source>
        <translation>稍后(&amp;R)</translation>
    </message>
    <message>
        <source>Closes this dialog; a click on the path behind &quot;Not saved&quot; brings it back</source>
        <translation>关闭此对话框；点击“未保存”后面的路径可再次打开</translation>
    </message>
    <message>
        <source>What you have typed for it will be lost.</source>
        <translation>你为它输入的内容将会丢失。</translation>
    </message>
</context>
<context>
    <name>DataFormat</name>
    <message>
        <source>half a byte: pairs of hex digits are needed</source>
        <translation>只有半个字节：十六进制数字须成对</translation>
    </message>
    <message>
        <source>not a hex digit (0-9, a-f)</source>
        <translation>不是十六进制数字（0-9、a-f）</translation>
    </message>
</context>
<context>
    <name>DataPane</name>
    <message>
        <source>Show the data as</source>
        <translation>数据显示为</translation>
    </message>
    <message>
        <source>Show the data in this form; remembered for this znode</source>
        <translation>以这种形式显示数据；会为该 znode 记住</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>XML</source>
        <translation>XML</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>十六进制</translation>
    </message>
    <message>
        <source>Single bytes</source>
        <translation>逐字节</translation>
    </message>
    <message>
        <source>Unpacked (gzip)</source>
        <translation>解压后 (gzip)</translation>
    </message>
    <message>
        <source>Decoded (base64)</source>
        <translation>解码后 (base64)</translation>
    </message>
    <message>
        <source>Numbers</source>
        <translation>数字</translation>
    </message>
    <message>
        <source>Pretty</source>
        <translation>美化</translation>
    </message>
    <message>
        <source>One value or element a line; what you do not touch is saved as it was</source>
        <translation>每行一个值或元素；未改动的部分按原样保存</translation>
    </message>
    <message>
        <source>Data of the znode</source>
        <translation>znode 的数据</translation>
    </message>
    <message>
        <source>Data of the znode, read-only</source>
        <translation>znode 的数据，只读</translation>
    </message>
    <message>
        <source>These data cannot be read in this form.</source>
        <translation>这些数据不能以这种形式阅读。</translation>
    </message>
    <message>
        <source>Not hex yet: pairs of the digits 0-9 and a-f are needed.</source>
        <translation>还不是十六进制：需要成对的 0-9 和 a-f。</translation>
    </message>
    <message>
        <source>These bytes are not text; shown as text, saving would change them.</source>
        <translation>这些字节不是文本；按文本显示，保存会改变它们。</translation>
    </message>
    <message>
        <source>⚠ %1 bytes: this znode can hold %2, so the text cannot be saved.</source>
        <translation>⚠ %1 字节：此 znode 最多容纳 %2 字节，因此无法保存。</translation>
    </message>
    <message>
        <source>Start of %1 bytes: click for all.</source>
        <translation>这是 %1 字节的开头。单击即显示全部。</translation>
    </message>
    <message>
        <source>Not UTF-8, or with line ends or spaces that would not survive here: choose Hex to change it.</source>
        <translation>不是 UTF-8，或含有在此编辑会丢失的换行符或空格：要修改请选择“十六进制”。</translation>
    </message>
    <message>
        <source>For reading only: this editor does not pack. Hex changes the packed bytes.</source>
        <translation>仅供阅读：此编辑器不做压缩。用十六进制可修改压缩后的字节。</translation>
    </message>
    <message>
        <source>For reading only: choose Hex to change the data.</source>
        <translation>仅供阅读：要修改数据，请选择十六进制。</translation>
    </message>
    <message>
        <source>For reading only: choose Text or Hex to change the data.</source>
        <translation>仅供阅读：要修改数据请选择“文本”或“十六进制”。</translation>
    </message>
    <message>
        <source>⚠ &lt;a href=&quot;problem&quot;&gt;Line %1, column %2&lt;/a&gt;: %3</source>
        <translation>⚠ &lt;a href=&quot;problem&quot;&gt;第 %1 行第 %2 列&lt;/a&gt;：%3</translation>
    </message>
    <message>
        <source>Not in this value.</source>
        <translation>此值中没有。</translation>
    </message>
</context>
<context>
    <name>DataReading</name>
    <message numerus="yes">
        <source>… %n more byte(s)</source>
        <translation>
            <numerusform>… 还有 %n 个字节</numerusform>
        </translation>
    </message>
    <message>
        <source>ms since 1970: %1</source>
        <translation>自 1970 年的毫秒数：%1</translation>
    </message>
    <message>
        <source>s since 1970: %1</source>
        <translation>自 1970 年的秒数：%1</translation>
    </message>
    <message>
        <source>Decimal: %1</source>
        <translation>十进制：%1</translation>
    </message>
    <message>
        <source>%1 bits, big endian: %2</source>
        <translation>%1 位，大端：%2</translation>
    </message>
    <message>
        <source>%1 bits, little endian: %2</source>
        <translation>%1 位，小端：%2</translation>
    </message>
    <message>
        <source>without a sign: %1</source>
        <translation>无符号：%1</translation>
    </message>
</context>
<context>
    <name>Debug</name>
    <message>
        <source>This ensemble has no sessions and no tree of znodes</source>
        <translation>这个集群没有会话，也没有 znode 树</translation>
    </message>
    <message>
        <source>Here you look at what your own program does with ZooKeeper, and break things between the two. That needs nodes with ZooKeeper&apos;s protocol.</source>
        <translation>在这里可以查看你自己的程序怎样使用 ZooKeeper，并在两者之间制造故障。这需要使用 ZooKeeper 协议的节点。</translation>
    </message>
    <message>
        <source>Begin with 3 nodes of ZooKeeper&apos;s protocol</source>
        <translation>用 ZooKeeper 协议的 3 个节点开始</translation>
    </message>
    <message>
        <source>Debug</source>
        <translation>调试</translation>
    </message>
</context>
<context>
    <name>DebugPage</name>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>No program has a session: start yours with the address above. Each session then stands here, with the znodes that it owns and watches.</source>
        <translation>没有程序持有会话。用上面的地址启动你的程序，它的会话就会出现在这里，并列出它拥有和监听的 znode。</translation>
    </message>
</context>
<context>
    <name>DeleteDialog</name>
    <message>
        <source>It goes only if it still has the version it has now.</source>
        <translation>仅当其版本仍与现在相同时才会删除。</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>%1 A delete that is committed cannot be undone.</source>
        <translation>%1删除一经提交便无法撤销。</translation>
    </message>
    <message>
        <source>&amp;Type %1, the number of znodes that go:</source>
        <translation>请输入 %1，即将删除的 znode 数量(&amp;T)：</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more znode(s)</source>
        <translation>
            <numerusform>%1 和另外 %n 个 znode</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %1 and the %n znode(s) below?</source>
        <translation>
            <numerusform>删除 %1 及其下的 %n 个 znode？</numerusform>
        </translation>
    </message>
    <message>
        <source>One transaction deletes all of them or, if one of them changed meanwhile, none.</source>
        <translation>由一个事务全部删除；若其中任何一个在此期间有变更，则一个也不删除。</translation>
    </message>
    <message numerus="yes">
        <source>They are too many to go at once: %n transaction(s), children first. It stops at the first refusal, and what is deleted by then stays deleted.</source>
        <translation>
            <numerusform>数量过多，无法一次删除：需要 %n 个事务，先删子节点。遇到第一次拒绝即停止，此前已删除的不会恢复。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DiscardQuestion</name>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Keep editing</source>
        <translation>继续编辑</translation>
    </message>
</context>
<context>
    <name>DistancePlots</name>
    <message>
        <source>What distance costs</source>
        <translation>距离的代价</translation>
    </message>
    <message>
        <source>a write takes, ms</source>
        <translation>一次写入，毫秒</translation>
    </message>
    <message>
        <source>round trip to a quorum, ms</source>
        <translation>到法定人数往返，毫秒</translation>
    </message>
    <message>
        <source>Node %1, %2 ms from a quorum: a write takes %3 ms, and the oldest read showed a value that was out of date for %4 ms</source>
        <translation>节点 %1，到法定人数往返 %2 毫秒：一次写入需要 %3 毫秒，最旧的读取显示了一个已过时 %4 毫秒的值</translation>
    </message>
    <message>
        <source>the oldest read without a cut, ms</source>
        <translation>未切断时最旧的读取，毫秒</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>The nodes have not moved yet.
The last two entries in the menu of Cut move them.</source>
        <translation>节点还没有移动过。
“切成 3 | 2”菜单的最后两项会移动它们。</translation>
    </message>
</context>
<context>
    <name>EditorNotice</name>
    <message>
        <source>Merge…</source>
        <translation>合并…</translation>
    </message>
    <message>
        <source>Mine, theirs and what both began from, side by side</source>
        <translation>我的、对方的和共同起点，并排显示</translation>
    </message>
    <message>
        <source>Discard mine…</source>
        <translation>放弃我的…</translation>
    </message>
    <message>
        <source>Their version takes its place.</source>
        <translation>将改用对方的版本。</translation>
    </message>
    <message>
        <source>Create it again</source>
        <translation>重新创建</translation>
    </message>
    <message>
        <source>Create it again with this text and the ACL that it had</source>
        <translation>用此文本和它原有的 ACL 重新创建</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>放弃…</translation>
    </message>
    <message>
        <source>The znode stays as it is.</source>
        <translation>znode 保持不变。</translation>
    </message>
    <message>
        <source>Sent to the ensemble; saved once a quorum has it.</source>
        <translation>已发给集群；法定人数写入后即保存。</translation>
    </message>
    <message>
        <source>The text has a syntax error, see below. Save again to save it all the same.</source>
        <translation>文本有语法错误，见下方。再次保存则仍按原样保存。</translation>
    </message>
</context>
<context>
    <name>EnsembleActions</name>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>Back &amp;one move</source>
        <translation>后退一步(&amp;O)</translation>
    </message>
    <message>
        <source>To undo %1 kills the process of at least one server.</source>
        <translation>撤销 %1 会终止至少一台服务器的进程。</translation>
    </message>
    <message>
        <source>To redo %1 kills the process of at least one server.</source>
        <translation>重做 %1 会终止至少一台服务器的进程。</translation>
    </message>
    <message>
        <source>&amp;Undo: %1</source>
        <translation>撤销(&amp;U)：%1</translation>
    </message>
    <message>
        <source>&amp;Redo: %1</source>
        <translation>重做(&amp;R)：%1</translation>
    </message>
    <message>
        <source>Crash servers?</source>
        <translation>让服务器崩溃？</translation>
    </message>
    <message>
        <source>C&amp;rash</source>
        <translation>崩溃(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Propose the next value</source>
        <translation>提议下一个值(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Write the next value</source>
        <translation>写入下一个值(&amp;W)</translation>
    </message>
    <message>
        <source>Crash the &amp;leader</source>
        <translation>让领导者崩溃(&amp;L)</translation>
    </message>
    <message>
        <source>Crash the leader at its next &amp;ack</source>
        <translation>在下一个确认时让领导者崩溃(&amp;A)</translation>
    </message>
    <message>
        <source>W&amp;ithhold the best candidate&apos;s votes</source>
        <translation>拦截最佳候选者的选票(&amp;I)</translation>
    </message>
    <message>
        <source>F&amp;reeze the leader</source>
        <translation>冻结领导者(&amp;R)</translation>
    </message>
    <message>
        <source>Restart all crashe&amp;d nodes</source>
        <translation>重启所有崩溃的节点(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Heal all links</source>
        <translation>恢复所有链路(&amp;H)</translation>
    </message>
    <message>
        <source>E&amp;nd the servers...</source>
        <translation>结束服务器(&amp;N)...</translation>
    </message>
    <message>
        <source>End the servers</source>
        <translation>结束服务器</translation>
    </message>
    <message>
        <source>The servers in %1 end, and their clients lose their connections. Their data stay.</source>
        <translation>%1 中的服务器将结束，其客户端将断开连接。数据会保留。</translation>
    </message>
    <message>
        <source>pause and continue; Space too</source>
        <translation>暂停与继续；空格键亦可</translation>
    </message>
    <message>
        <source>pause, then to the next message</source>
        <translation>暂停，然后前进到下一条消息</translation>
    </message>
    <message>
        <source>write the next value</source>
        <translation>写入下一个值</translation>
    </message>
    <message>
        <source>crash the leader</source>
        <translation>让领导者崩溃</translation>
    </message>
    <message>
        <source>freeze the leader</source>
        <translation>冻结领导者</translation>
    </message>
    <message>
        <source>thaw everybody</source>
        <translation>解冻全部</translation>
    </message>
    <message>
        <source>restart all crashed nodes</source>
        <translation>重启所有崩溃的节点</translation>
    </message>
    <message>
        <source>heal all links</source>
        <translation>恢复所有链路</translation>
    </message>
    <message>
        <source>crash the leader at its next ack</source>
        <translation>在下一个确认时让领导者崩溃</translation>
    </message>
    <message>
        <source>withhold the best candidate&apos;s votes until another wins</source>
        <translation>拦截最佳候选者的选票，直到另一节点胜出</translation>
    </message>
    <message>
        <source>disarm what is arranged</source>
        <translation>解除已布置的故障</translation>
    </message>
    <message>
        <source>say a sentence; a recording keeps it</source>
        <translation>说一句话；记录会保留它</translation>
    </message>
    <message>
        <source>Say</source>
        <translation>说一句</translation>
    </message>
    <message>
        <source>A sentence for the audience:</source>
        <translation>对听众说的一句话：</translation>
    </message>
</context>
<context>
    <name>EnsembleForm</name>
    <message>
        <source>%1: something like %2.</source>
        <translation>%1：应形如 %2。</translation>
    </message>
    <message>
        <source>&amp;Read-only mode without a leader</source>
        <translation>无领导者时只读(&amp;R)</translation>
    </message>
    <message>
        <source> ticks</source>
        <translation> 个 tick</translation>
    </message>
    <message>
        <source>&amp;Voters</source>
        <translation>投票节点(&amp;V)</translation>
    </message>
    <message>
        <source>Nodes that vote and acknowledge: replicas=</source>
        <translation>参与投票和确认的节点：replicas=</translation>
    </message>
    <message>
        <source>&amp;Observers</source>
        <translation>观察者(&amp;O)</translation>
    </message>
    <message>
        <source>Nodes that learn and do not vote: observers=</source>
        <translation>只学习、不投票的节点：observers=</translation>
    </message>
    <message>
        <source>Each node listens on a loopback port of its own</source>
        <translation>每个节点在各自的本机回环端口上监听</translation>
    </message>
    <message>
        <source>Of node 1, the others follow; the same number as in the settings</source>
        <translation>节点 1 的端口，其余依次递增；与“设置”中是同一个数</translation>
    </message>
    <message>
        <source>A node without a leader serves reads to clients that agree: readonly=</source>
        <translation>没有领导者的节点为同意只读的客户端提供读服务：readonly=</translation>
    </message>
    <message>
        <source>&amp;tickTime</source>
        <translation>tickTime(&amp;T)</translation>
    </message>
    <message>
        <source>The unit of initLimit and syncLimit; a leader pings every half of it: tick=</source>
        <translation>initLimit 和 syncLimit 的单位；领导者每隔其一半发一次 ping：tick=</translation>
    </message>
    <message>
        <source>&amp;initLimit</source>
        <translation>initLimit(&amp;I)</translation>
    </message>
    <message>
        <source>How long a follower may take to join a leader, and a leader to gather its quorum: initLimit=</source>
        <translation>跟随者加入领导者、领导者聚齐法定人数最多可用多久：initLimit=</translation>
    </message>
    <message>
        <source>s&amp;yncLimit</source>
        <translation>syncLimit(&amp;Y)</translation>
    </message>
    <message>
        <source>How long a leader and a follower may hear nothing of each other: syncLimit=</source>
        <translation>领导者与跟随者最多可以多久听不到对方：syncLimit=</translation>
    </message>
    <message>
        <source>Finalise &amp;wait</source>
        <translation>选举定案等待(&amp;W)</translation>
    </message>
    <message>
        <source>How long an election that has its quorum waits for a better vote: finalizeWait=</source>
        <translation>选举已得法定人数后，再等待更优选票多久：finalizeWait=</translation>
    </message>
    <message>
        <source>Snapshot every &amp;n transactions</source>
        <translation>快照间隔的事务数(&amp;N)</translation>
    </message>
    <message>
        <source>Of one node: snapCount=</source>
        <translation>单个节点：snapCount=</translation>
    </message>
    <message>
        <source>Proposals &amp;kept for DIFF</source>
        <translation>为 DIFF 保留的提议数(&amp;K)</translation>
    </message>
    <message>
        <source>Committed ones that a leader keeps at hand; who lacks more gets a SNAP: window=</source>
        <translation>领导者手边保留的已提交提议；缺得更多的节点会收到 SNAP：window=</translation>
    </message>
    <message>
        <source>Counter of an epoch starts &amp;after</source>
        <translation>纪元的计数器起始于其后(&amp;A)</translation>
    </message>
    <message>
        <source>Near 4294967295 the counter runs out and the leader must begin another epoch: startCounter=</source>
        <translation>接近 4294967295 时计数器将用尽，领导者必须开始另一个纪元：startCounter=</translation>
    </message>
    <message>
        <source>First se&amp;quential number under /</source>
        <translation>/ 下首个顺序编号(&amp;Q)</translation>
    </message>
    <message>
        <source>Near 2147483647 the numbers run over into negative ones: firstSequence=</source>
        <translation>接近 2147483647 时编号会溢出为负数：firstSequence=</translation>
    </message>
    <message>
        <source>Wei&amp;ghts of voters</source>
        <translation>投票节点的权重(&amp;G)</translation>
    </message>
    <message>
        <source>Voter 1 has two votes, voter 3 none; who is not named has one: weights=</source>
        <translation>节点 1 有两票，节点 3 没有；未列出的各有一票：weights=</translation>
    </message>
    <message>
        <source>Gro&amp;ups of voters</source>
        <translation>投票节点的分组(&amp;U)</translation>
    </message>
    <message>
        <source>A quorum is most of the groups, each by more than half of its weight: groups=</source>
        <translation>法定人数是多数的组，每组以过半的权重计：groups=</translation>
    </message>
    <message numerus="yes">
        <source>%1: no room below 65536 for %n node(s).</source>
        <translation>
            <numerusform>%1：65536 以下放不下 %n 个节点。</numerusform>
        </translation>
    </message>
    <message>
        <source>Weights and groups: %1.</source>
        <translation>权重与分组：%1。</translation>
    </message>
    <message>
        <source>Outside &amp;clients from port</source>
        <translation>外部客户端，端口从(&amp;C)</translation>
    </message>
    <message>
        <source>First client port</source>
        <translation>首个客户端端口</translation>
    </message>
    <message>
        <source>Paxos</source>
        <translation>Paxos</translation>
    </message>
    <message>
        <source>An ensemble that chooses a single value</source>
        <translation>只选定一个值的集群</translation>
    </message>
    <message>
        <source>ZAB</source>
        <translation>ZAB</translation>
    </message>
    <message>
        <source>AP store</source>
        <translation>AP 存储</translation>
    </message>
    <message>
        <source>Nodes that answer alone, and agree later</source>
        <translation>各自应答、以后再达成一致的节点</translation>
    </message>
    <message>
        <source>ZAB: advanced</source>
        <translation>ZAB：高级</translation>
    </message>
</context>
<context>
    <name>EnsembleRow</name>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>This is the past. The servers run on.</source>
        <translation>这是过去。服务器仍在运行。</translation>
    </message>
    <message>
        <source>This is the past. The present runs on.</source>
        <translation>这是过去。现在仍在继续。</translation>
    </message>
    <message>
        <source>Nothing is broken.</source>
        <translation>没有什么需要恢复。</translation>
    </message>
    <message>
        <source>Armed: %1</source>
        <translation>已布置：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n fault(s) are active</source>
        <translation>
            <numerusform>%n 个故障正在起作用</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is active</source>
        <translation>%1 正在起作用</translation>
    </message>
    <message>
        <source>By hand: nothing moves until you deliver it</source>
        <translation>手动：你不投递，什么都不动</translation>
    </message>
    <message>
        <source>This is the past. The present waits for you.</source>
        <translation>这是过去。现在在等你回来。</translation>
    </message>
</context>
<context>
    <name>EnsembleSketch</name>
    <message>
        <source>The ensemble</source>
        <translation>集群</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>还有 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>节点 %1</translation>
    </message>
</context>
<context>
    <name>EntryModel</name>
    <message>
        <source>film</source>
        <translation>演示</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n 步</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EventList</name>
    <message>
        <source>&amp;Heartbeats and timers too</source>
        <translation>包括心跳和定时器(&amp;H)</translation>
    </message>
    <message>
        <source>Filter events (Ctrl+F)</source>
        <translation>筛选事件（Ctrl+F）</translation>
    </message>
    <message>
        <source>Filter events</source>
        <translation>筛选事件</translation>
    </message>
    <message>
        <source>Show every record, protocol chatter included</source>
        <translation>显示所有记录，包括协议的例行消息</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>尚未发生任何事件。</translation>
    </message>
    <message>
        <source>No event holds this text.</source>
        <translation>没有包含此文本的事件。</translation>
    </message>
</context>
<context>
    <name>EventLogModel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1（另有 %n 次）</numerusform>
        </translation>
    </message>
    <message>
        <source>node %1: %2</source>
        <translation>节点 %1：%2</translation>
    </message>
</context>
<context>
    <name>Explore</name>
    <message>
        <source>%1 % CPU · %2 MiB</source>
        <translation>%1 % CPU · %2 MiB</translation>
    </message>
    <message>
        <source>Explore</source>
        <translation>探索</translation>
    </message>
</context>
<context>
    <name>ExploreRow</name>
    <message>
        <source>Write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Crash the leader</source>
        <translation>让领导者崩溃</translation>
    </message>
    <message>
        <source>Split</source>
        <translation>分裂</translation>
    </message>
    <message>
        <source>At node &amp;%1</source>
        <translation>在节点 &amp;%1 上</translation>
    </message>
    <message>
        <source>Nobody leads now.</source>
        <translation>现在没有领导者。</translation>
    </message>
    <message>
        <source>Writes the next value to %1, at node %2. The arrow lets you choose another node.</source>
        <translation>通过节点 %2 把下一个值写入 %1。点箭头可以选择别的节点。</translation>
    </message>
    <message>
        <source>Writes the next value to %1, at any node that serves. The arrow lets you choose one.</source>
        <translation>通过任意一个可服务的节点把下一个值写入 %1。点箭头可以选择节点。</translation>
    </message>
    <message>
        <source>&amp;Choose path and value...</source>
        <translation>选择路径和值(&amp;C)…</translation>
    </message>
    <message>
        <source>Crash a node</source>
        <translation>让一个节点崩溃</translation>
    </message>
</context>
<context>
    <name>FaultHistory</name>
    <message>
        <source>crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>power off</source>
        <translation>断电</translation>
    </message>
    <message>
        <source>freeze</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>hold</source>
        <translation>拦截</translation>
    </message>
    <message>
        <source>delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>slow down</source>
        <translation>减速</translation>
    </message>
    <message>
        <source>disk fault</source>
        <translation>磁盘故障</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>thaw</source>
        <translation>解冻</translation>
    </message>
    <message>
        <source>heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>%1: the deed, %2: the command</extracomment>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>FaultPalette</name>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>&amp;Both ways</source>
        <translation>双向(&amp;B)</translation>
    </message>
    <message>
        <source>How it ends</source>
        <translation>以何种方式结束</translation>
    </message>
    <message>
        <source>crash of the process</source>
        <translation>进程崩溃</translation>
    </message>
    <message>
        <source>power off: nobody is told</source>
        <translation>断电：无人得知</translation>
    </message>
    <message>
        <source>What takes longer</source>
        <translation>什么变慢</translation>
    </message>
    <message>
        <source>each message of a link</source>
        <translation>链路上的每条消息</translation>
    </message>
    <message>
        <source>a link: nothing arrives for a time</source>
        <translation>一条链路：一段时间内什么都不到达</translation>
    </message>
    <message>
        <source>each event of a node</source>
        <translation>节点的每个事件</translation>
    </message>
    <message>
        <source>Spread</source>
        <translation>分布</translation>
    </message>
    <message>
        <source>exactly so long</source>
        <translation>恰好这么久</translation>
    </message>
    <message>
        <source>on average, exponential</source>
        <translation>平均值，指数分布</translation>
    </message>
    <message>
        <source>on average, long tails (Pareto)</source>
        <translation>平均值，长尾分布（Pareto）</translation>
    </message>
    <message>
        <source>What the disk does</source>
        <translation>磁盘发生什么</translation>
    </message>
    <message>
        <source>is full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>fails at the next sync</source>
        <translation>下一次同步时失败</translation>
    </message>
    <message>
        <source>syncs slowly</source>
        <translation>同步缓慢</translation>
    </message>
    <message>
        <source>holds its syncs</source>
        <translation>暂停刷盘</translation>
    </message>
    <message>
        <source>ends the sync that it holds</source>
        <translation>完成它暂停的刷盘</translation>
    </message>
    <message>
        <source>takes half of each write first</source>
        <translation>每次先只写一半</translation>
    </message>
    <message>
        <source>has no file left</source>
        <translation>没有文件可用了</translation>
    </message>
    <message>
        <source>is as it should be</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>What the clock does</source>
        <translation>时钟发生什么</translation>
    </message>
    <message>
        <source>shows another time</source>
        <translation>显示另一时间</translation>
    </message>
    <message>
        <source>runs at another speed</source>
        <translation>以另一速度运行</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Scissors: what is sent over a link waits</source>
        <translation>剪刀：链路上发送的消息须等待</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Hammer: a node crashes</source>
        <translation>锤子：一个节点崩溃</translation>
    </message>
    <message>
        <source>Freeze</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>Ice: a node stands still, its connections stay open</source>
        <translation>冰：一个节点静止不动，其连接保持打开</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>变慢</translation>
    </message>
    <message>
        <source>Snail: messages or nodes take longer</source>
        <translation>蜗牛：消息或节点花费更长时间</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>What a node&apos;s disk does wrong</source>
        <translation>节点的磁盘出什么错</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>What a node&apos;s clock shows</source>
        <translation>节点的时钟显示什么</translation>
    </message>
    <message>
        <source>40us, 200ms or 3s</source>
        <translation>40us、200ms 或 3s</translation>
    </message>
    <message>
        <source>3s: so much ahead; -3s: behind; 0ms: right again</source>
        <translation>3s：快这么多；-3s：慢；0ms：重新准确</translation>
    </message>
    <message>
        <source>What</source>
        <translation>什么</translation>
    </message>
    <message>
        <source>&amp;Nodes</source>
        <translation>节点(&amp;N)</translation>
    </message>
    <message>
        <source>Fro&amp;m</source>
        <translation>从(&amp;M)</translation>
    </message>
    <message>
        <source>How</source>
        <translation>方式</translation>
    </message>
    <message>
        <source>&amp;Longer by</source>
        <translation>延长(&amp;L)</translation>
    </message>
    <message>
        <source>The disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Times as long</source>
        <translation>时间的倍数</translation>
    </message>
    <message>
        <source>The clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>&amp;Ahead by</source>
        <translation>快(&amp;A)</translation>
    </message>
    <message>
        <source>Thousandths of its speed</source>
        <translation>速度的千分之几</translation>
    </message>
    <message>
        <source>A number, several with commas, or an entry of the list</source>
        <translation>一个编号、以逗号分隔的多个编号，或列表中的一项</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>第一个跟随者</translation>
    </message>
    <message>
        <source>followers</source>
        <translation>所有跟随者</translation>
    </message>
    <message>
        <source>observers</source>
        <translation>观察者</translation>
    </message>
    <message>
        <source>minority</source>
        <translation>少数派</translation>
    </message>
    <message>
        <source>majority</source>
        <translation>多数派</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>proposers</source>
        <translation>所有提议者</translation>
    </message>
    <message>
        <source>acceptors</source>
        <translation>所有接收者</translation>
    </message>
    <message>
        <source>learners</source>
        <translation>所有学习者</translation>
    </message>
</context>
<context>
    <name>FaultPanel</name>
    <message>
        <source>%1 and %2 are cut off from each other: messages wait</source>
        <translation>%1 与 %2 之间双向切断：消息等待中</translation>
    </message>
    <message>
        <source>Cut from %1 to %2: messages wait, the way back is open</source>
        <translation>从 %1 到 %2 已切断：消息等待中，反向畅通</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>The disk of %1 is full: the node crashes when it must write</source>
        <translation>%1 的磁盘已满：必须写入时节点会崩溃</translation>
    </message>
    <message>
        <source>The disk of %1 fails at the next sync</source>
        <translation>%1 的磁盘将在下次 sync 时出错</translation>
    </message>
    <message>
        <source>The disk of %1 says it synced, and did not</source>
        <translation>%1 的磁盘谎称已 sync，实际没有</translation>
    </message>
    <message>
        <source>The disk of %1 syncs only when told to</source>
        <translation>%1 的磁盘仅在收到指令时才 sync</translation>
    </message>
    <message>
        <source>%1 can open no more files: the node crashes when it must</source>
        <translation>%1 无法再打开文件：必须打开时节点会崩溃</translation>
    </message>
    <message>
        <source>The disk of %1 takes half of each write first</source>
        <translation>%1 的磁盘每次写入先只写一半</translation>
    </message>
    <message>
        <source>The disk of %1 is as it should be</source>
        <translation>%1 的磁盘正常</translation>
    </message>
    <message>
        <source>Everything</source>
        <translation>全部消息</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 is held</source>
        <translation>%1（从 %2 到 %3）被拦截</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>放行</translation>
    </message>
    <message>
        <source>From %1 to %2 takes %3 longer</source>
        <translation>从 %1 到 %2 的延迟增加 %3</translation>
    </message>
    <message>
        <source>End</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>Node %1 takes %2 for each event</source>
        <translation>节点 %1 处理每个事件耗时 %2</translation>
    </message>
    <message>
        <source>The wall clock of %1 is %2 ahead</source>
        <translation>%1 的墙上时钟快了 %2</translation>
    </message>
    <message>
        <source>The wall clock of %1 is %2 behind</source>
        <translation>%1 的墙上时钟慢了 %2</translation>
    </message>
    <message>
        <source>Set right</source>
        <translation>校准</translation>
    </message>
    <message>
        <source>The clocks of %1 run at %2 % of the true speed</source>
        <translation>%1 的时钟以真实速度的 %2 % 运行</translation>
    </message>
    <message>
        <source>Node %1 has crashed</source>
        <translation>节点 %1 已崩溃</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Node %1 is frozen</source>
        <translation>节点 %1 已冻结</translation>
    </message>
    <message>
        <source>Thaw</source>
        <translation>解冻</translation>
    </message>
    <message>
        <source>Mend</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>恢复所有链路</translation>
    </message>
    <message>
        <source>Restart all crashed</source>
        <translation>重启所有崩溃的节点</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>The disk of %1 takes %n time(s) as long for a sync</source>
        <translation>
            <numerusform>%1 的磁盘每次同步花费 %n 倍时间</numerusform>
        </translation>
    </message>
    <message>
        <source>From %1 to %2 takes %3 longer on average, spread exponentially</source>
        <translation>从 %1 到 %2 平均多花 %3，指数分布</translation>
    </message>
    <message>
        <source>From %1 to %2 takes %3 longer on average, with long tails</source>
        <translation>从 %1 到 %2 平均多花 %3，长尾分布</translation>
    </message>
    <message>
        <source>From %1 to %2 nothing arrives: %3 left</source>
        <translation>从 %1 到 %2 什么都不到达：还有 %3</translation>
    </message>
    <message>
        <source>The timers of %1 wait to be fired</source>
        <translation>%1 的定时器等待触发</translation>
    </message>
    <message>
        <source>Manual mode: every message and every timer waits for you</source>
        <translation>手动模式：每条消息、每个定时器都等待你</translation>
    </message>
    <message>
        <source>Split %1</source>
        <translation>分裂 %1</translation>
    </message>
    <message>
        <source>%1: the sides do not hear each other (%2)</source>
        <translation>%1：两边听不到对方（%2）</translation>
    </message>
    <message>
        <source>Disarm</source>
        <translation>解除</translation>
    </message>
    <message>
        <source>No fault is active. Choose one below, or right-click a node or a link in the picture.</source>
        <translation>没有活动的故障。请在下方选择一种，或在图中右键点击节点或链路。</translation>
    </message>
    <message>
        <source>Node %1 is cut off from %2</source>
        <translation>节点 %1 与 %2 断开</translation>
    </message>
    <message>
        <source>Nodes %1 are cut off from %2</source>
        <translation>节点 %1 与 %2 断开</translation>
    </message>
    <message>
        <source>Ring: each node hears only its two neighbours</source>
        <translation>环：每个节点只能听到两个相邻节点</translation>
    </message>
    <message>
        <source>Chain: each node hears only its neighbours in a row</source>
        <translation>链：每个节点只能听到前后相邻的节点</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more link(s) are cut</source>
        <translation>
            <numerusform>%1，另有 %n 条链路断开</numerusform>
        </translation>
    </message>
    <message>
        <source>Client %1 is frozen</source>
        <translation>客户端 %1 已冻结</translation>
    </message>
    <message>
        <source>Client %1 is cut off from %2</source>
        <translation>客户端 %1 与%2的联系被切断</translation>
    </message>
    <message>
        <source>What client %1 sends and gets takes %2 longer</source>
        <translation>客户端 %1 的收发多花 %2</translation>
    </message>
</context>
<context>
    <name>FileReading</name>
    <message>
        <source>Reading %1</source>
        <translation>正在读取 %1</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
</context>
<context>
    <name>FilledForm</name>
    <message>
        <source>%1: a whole number from %2 to %3.</source>
        <translation>%1：应为 %2 到 %3 之间的整数。</translation>
    </message>
    <message>
        <source>%1: a duration such as 10ms or 2s, from %2 to %3.</source>
        <translation>%1：应为 10ms 或 2s 这样的时长，从 %2 到 %3。</translation>
    </message>
</context>
<context>
    <name>FindBar</name>
    <message>
        <source>Filter the children of %1</source>
        <translation>筛选 %1 的子节点</translation>
    </message>
    <message>
        <source>part of a name</source>
        <translation>名称的一部分</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Stop searching; what was found stays</source>
        <translation>停止搜索，保留已找到的结果</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>关闭（Esc）</translation>
    </message>
    <message>
        <source>Search all znodes</source>
        <translation>搜索所有 znode</translation>
    </message>
    <message>
        <source>words of a path or of the data</source>
        <translation>路径或数据中的词</translation>
    </message>
    <message>
        <source>words of a path</source>
        <translation>路径中的词</translation>
    </message>
    <message>
        <source>Find in this value</source>
        <translation>在此值中查找</translation>
    </message>
    <message>
        <source>text in this value; Enter: next</source>
        <translation>此值中的文本；Enter：下一处</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Search %1 and all below it</source>
        <translation>搜索 %1 及其下的全部内容</translation>
    </message>
    <message>
        <source>Also &amp;in data</source>
        <translation>也搜索数据(&amp;I)</translation>
    </message>
</context>
<context>
    <name>FiredWatches</name>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>When</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Znode</source>
        <translation>Znode</translation>
    </message>
    <message>
        <source>Who was told</source>
        <translation>通知对象</translation>
    </message>
</context>
<context>
    <name>FolderLook</name>
    <message>
        <source>Choose where the servers keep their data.</source>
        <translation>请选择服务器存放数据的位置。</translation>
    </message>
</context>
<context>
    <name>FutureChoice</name>
    <message numerus="yes">
        <source>This scenario has %n futures, which begin alike. Which one shall be played?</source>
        <translation>
            <numerusform>这个场景有 %n 种未来，开头都一样。播放哪一种？</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>GridPainter</name>
    <message>
        <source>epoch %1</source>
        <translation>纪元 %1</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>纪元</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写入</translation>
    </message>
</context>
<context>
    <name>GridWords</name>
    <message>
        <source>written</source>
        <translation>已写入</translation>
    </message>
    <message>
        <source>durable</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>acked</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>于 %1</translation>
    </message>
    <message>
        <source>+%1 ms</source>
        <translation>+%1 ms</translation>
    </message>
    <message>
        <source>truncated: not part of the leader&apos;s history</source>
        <translation>已截断：不属于领导者的历史</translation>
    </message>
    <message>
        <source>replaced by a snapshot without it</source>
        <translation>被不含它的快照取代</translation>
    </message>
    <message>
        <source>lost by the disk</source>
        <translation>被磁盘丢失</translation>
    </message>
    <message>
        <source>lost in the crash: it was not durable</source>
        <translation>崩溃时丢失：尚未落盘</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>written to its log</source>
        <translation>已写入其日志</translation>
    </message>
    <message>
        <source>durable, as part of a snapshot</source>
        <translation>已作为快照的一部分落盘</translation>
    </message>
    <message>
        <source>durable on its disk</source>
        <translation>已在其磁盘上落盘</translation>
    </message>
    <message>
        <source>its acknowledgement counted by the leader</source>
        <translation>其确认已被领导者计入</translation>
    </message>
    <message>
        <source>committed by the leader</source>
        <translation>已由领导者提交</translation>
    </message>
    <message>
        <source>applied to its tree</source>
        <translation>已应用到其树</translation>
    </message>
    <message>
        <source>On node %1:</source>
        <translation>在节点 %1 上：</translation>
    </message>
    <message>
        <source>Node %1 does not have it.</source>
        <translation>节点 %1 没有它。</translation>
    </message>
    <message>
        <source>A client has connected. That has a place in the log, and changes no znode.</source>
        <translation>一个客户端已连接。这在日志中占一个位置，但不改变任何 znode。</translation>
    </message>
</context>
<context>
    <name>GuideWindow</name>
    <message>
        <source>Guide</source>
        <translation>用户指南</translation>
    </message>
    <message>
        <source>C&amp;ontents</source>
        <translation>目录(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>返回(&amp;B)</translation>
    </message>
    <message>
        <source>en</source>
        <comment>folder of the guide in this language</comment>
        <translation>zh_CN</translation>
    </message>
</context>
<context>
    <name>HistoryModel</name>
    <message>
        <source>created</source>
        <translation>已创建</translation>
    </message>
    <message>
        <source>ACL set, version %1</source>
        <translation>已设置 ACL，版本 %1</translation>
    </message>
    <message>
        <source>deleted: its session ended</source>
        <translation>已删除：其会话已结束</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>child %1 created</source>
        <translation>子节点 %1 已创建</translation>
    </message>
    <message>
        <source>child %1 deleted: its session ended</source>
        <translation>子节点 %1 已删除：其会话已结束</translation>
    </message>
    <message>
        <source>child %1 deleted</source>
        <translation>子节点 %1 已删除</translation>
    </message>
    <message>
        <source>the leader itself</source>
        <translation>领导者自身</translation>
    </message>
    <message>
        <source>zxid</source>
        <translation>zxid</translation>
    </message>
    <message>
        <source>When</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>By</source>
        <translation>发起者</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
</context>
<context>
    <name>HistoryView</name>
    <message>
        <source>&amp;Children, too</source>
        <translation>包括子节点(&amp;C)</translation>
    </message>
    <message>
        <source>History of the znode</source>
        <translation>此 znode 的历史</translation>
    </message>
    <message>
        <source>Choose a znode to see its history.</source>
        <translation>选择一个 znode 以查看其历史。</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) so far…</source>
        <translation>
            <numerusform>目前有 %n 次更改…</numerusform>
        </translation>
    </message>
    <message>
        <source>No transaction of this run changed it.</source>
        <translation>本次运行中没有事务更改过它。</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s)</source>
        <translation>
            <numerusform>%n 次更改</numerusform>
        </translation>
    </message>
    <message>
        <source>Put the data of this change into the editor, to look at them or to save them again</source>
        <translation>把此次更改的数据放入编辑器，以便查看或再次保存</translation>
    </message>
    <message>
        <source>this window</source>
        <translation>本窗口</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>比较…</translation>
    </message>
    <message>
        <source>Show the data of this change beside the present data</source>
        <translation>把这次更改的数据与现在的数据并排显示</translation>
    </message>
    <message>
        <source>To &amp;editor</source>
        <translation>去编辑(&amp;E)</translation>
    </message>
    <message>
        <source>Sh&amp;ow write</source>
        <translation>显示写入(&amp;O)</translation>
    </message>
    <message>
        <source>Show the moment at which this write was proposed (Enter)</source>
        <translation>显示这次写入被提议的那一刻（Enter）</translation>
    </message>
    <message>
        <source>Version %1 (zxid %2)</source>
        <translation>版本 %1（zxid %2）</translation>
    </message>
</context>
<context>
    <name>HolderBars</name>
    <message>
        <source>%1 holds it, token %2</source>
        <comment>a client, the lock</comment>
        <translation>%1 持有锁，令牌 %2</translation>
    </message>
    <message>
        <source>%1 may not know</source>
        <comment>a client, that it has lost the lock</comment>
        <translation>%1 可能不知情</translation>
    </message>
</context>
<context>
    <name>ImportDialog</name>
    <message>
        <source>&amp;Overwrite the data of znodes that exist</source>
        <translation>覆盖已有 znode 的数据(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Ephemerals become persistent, instead of being left out</source>
        <translation>临时节点转为持久节点，而不是略去(&amp;E)</translation>
    </message>
    <message>
        <source>Import znodes</source>
        <translation>导入 znode</translation>
    </message>
    <message>
        <source>&amp;Import</source>
        <translation>导入(&amp;I)</translation>
    </message>
    <message>
        <source>Becomes the &amp;znode</source>
        <translation>导入为 znode(&amp;Z)</translation>
    </message>
    <message>
        <source>Not a znode path: %1.</source>
        <translation>不是 znode 路径：%1。</translation>
    </message>
    <message>
        <source>/zookeeper is the server&apos;s own.</source>
        <translation>/zookeeper 归服务器自身所有。</translation>
    </message>
    <message>
        <source>There is no znode %1 to stand under.</source>
        <translation>父节点 %1 不存在。</translation>
    </message>
    <message numerus="yes">
        <source>Creates %1, overwrites %2, leaves %3 as they are; %n request(s), and it stops at the first refusal.</source>
        <translation>
            <numerusform>创建 %1 个，覆盖 %2 个，保留 %3 个不变；共 %n 个请求，首次被拒即停止。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) of %1, as of zxid %2</source>
        <translation>
            <numerusform>%1 的 %n 个 znode，截至 zxid %2</numerusform>
        </translation>
    </message>
    <message>
        <source>From</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Going through the znodes…</source>
        <translation>正在遍历 znode…</translation>
    </message>
</context>
<context>
    <name>Inbox</name>
    <message>
        <source>Outside the model: a connection neither loses nor repeats single messages. Allow it above first.</source>
        <translation>超出模型：连接不会单独丢失或重复某一条消息。请先在上方允许。</translation>
    </message>
    <message>
        <source>Only a message can be lost or come twice.</source>
        <translation>只有消息才能丢弃或重复。</translation>
    </message>
    <message>
        <source>It has arrived: the process is frozen and does not read it.</source>
        <translation>消息已到达，但进程被冻结，还没有读取。</translation>
    </message>
    <message>
        <source>First in, first out: what was sent before it on this connection goes first.</source>
        <translation>先进先出：要先投递此连接上更早发送的消息。</translation>
    </message>
    <message>
        <source>The link is cut: heal it first.</source>
        <translation>链路已切断，请先恢复。</translation>
    </message>
    <message>
        <source>The process is frozen.</source>
        <translation>进程已冻结。</translation>
    </message>
    <message>
        <source>It has arrived: no hold reaches it.</source>
        <translation>消息已到达，无法再拦截。</translation>
    </message>
    <message>
        <source>It waits already.</source>
        <translation>它已经在等待。</translation>
    </message>
    <message>
        <source>No hold is on this one: it waits behind another.</source>
        <translation>它没有被拦截，只是排在另一条消息之后。</translation>
    </message>
    <message>
        <source>Nothing holds it.</source>
        <translation>它没有被拦截。</translation>
    </message>
    <message>
        <source>It has arrived: it is lost no more.</source>
        <translation>消息已到达，无法再丢弃。</translation>
    </message>
    <message>
        <source>It has arrived.</source>
        <translation>它已到达。</translation>
    </message>
    <message>
        <source>timer %1</source>
        <translation>定时器 %1</translation>
    </message>
    <message>
        <source>vote for %1, round %2</source>
        <translation>投票给 %1，第 %2 轮</translation>
    </message>
    <message>
        <source>question who leads</source>
        <translation>询问谁是领导者</translation>
    </message>
    <message>
        <source>waits in line</source>
        <translation>排队中</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>剩余 %1</translation>
    </message>
    <message>
        <source>held, %1 left</source>
        <translation>已暂停，剩余 %1</translation>
    </message>
    <message>
        <source>The timers of this node are held already.</source>
        <translation>该节点的定时器已经暂停。</translation>
    </message>
    <message>
        <source>not read: frozen</source>
        <translation>未读取：进程已冻结</translation>
    </message>
    <message>
        <source>held, first</source>
        <translation>已拦截，排在最前</translation>
    </message>
    <message>
        <source>link is cut</source>
        <translation>链路已切断</translation>
    </message>
    <message>
        <source>set anew</source>
        <translation>已重置</translation>
    </message>
    <message>
        <source>held</source>
        <translation>已拦截</translation>
    </message>
    <message>
        <source>%1, cannot read its vote</source>
        <translation>%1，读不出自己投过的票</translation>
    </message>
    <message>
        <source>%1 for a ballot</source>
        <translation>%1，请求新编号</translation>
    </message>
    <message>
        <source>%1: nothing</source>
        <comment>an acceptor has accepted nothing</comment>
        <translation>%1：无</translation>
    </message>
    <message>
        <source>%1, promised %2</source>
        <translation>%1，已承诺 %2</translation>
    </message>
    <message>
        <source>%1: %2 in %3, for %4</source>
        <comment>an acceptor has accepted a value in a ballot</comment>
        <translation>%1：%2，编号 %3；承诺 %4</translation>
    </message>
    <message>
        <source>This is the past: nothing can be changed in it.</source>
        <translation>这是过去的时刻，无法更改。</translation>
    </message>
    <message>
        <source>timer: send again</source>
        <translation>定时器：再发一次</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a message</comment>
        <translation>%1 到 %2</translation>
    </message>
</context>
<context>
    <name>InboxModel</name>
    <message numerus="yes">
        <source>%n message(s)</source>
        <translation>
            <numerusform>%n 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n timer(s)</source>
        <translation>
            <numerusform>%n 个定时器</numerusform>
        </translation>
    </message>
    <message>
        <source>Waits at</source>
        <translation>所在节点</translation>
    </message>
    <message>
        <source>From</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>%1, %2 times</source>
        <comment>a heartbeat</comment>
        <translation>%1，共 %2 条</translation>
    </message>
    <message>
        <source>Node %1: crashed</source>
        <translation>节点 %1：已崩溃</translation>
    </message>
    <message>
        <source>Node %3: %1, %2</source>
        <extracomment>%1: &quot;3 messages&quot;, %2: &quot;2 timers&quot;, %3: a number</extracomment>
        <translation>节点 %3：%1，%2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a message and its way</comment>
        <translation>%1，%2</translation>
    </message>
</context>
<context>
    <name>InboxPanel</name>
    <message>
        <source>&amp;By hand: each message waits for you</source>
        <translation>手动投递：每条消息都等你(&amp;B)</translation>
    </message>
</context>
<context>
    <name>IslandWords</name>
    <message>
        <source>can write</source>
        <translation>可以写入</translation>
    </message>
    <message>
        <source>electing</source>
        <translation>正在选举</translation>
    </message>
    <message>
        <source>cannot commit</source>
        <translation>无法提交</translation>
    </message>
    <message>
        <source>reads only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>refuses</source>
        <translation>拒绝写入</translation>
    </message>
    <message>
        <source>%1 of %2 groups</source>
        <translation>%2 组中的 %1 组</translation>
    </message>
    <message>
        <source>%1 of %2 votes</source>
        <translation>%2 票中的 %1 票</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 个中 %1 个</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Node %1 does not hear node %2</source>
        <translation>节点 %1 收不到节点 %2 的消息</translation>
    </message>
    <message>
        <source>Nodes %1 and %2 do not reach each other</source>
        <translation>节点 %1 和 %2 互不相通</translation>
    </message>
    <message>
        <source>No node reaches all others</source>
        <translation>没有节点能与其他所有节点相通</translation>
    </message>
    <message>
        <source>Only node %1 reaches all others</source>
        <translation>只有节点 %1 能与其他所有节点相通</translation>
    </message>
    <message>
        <source>Only nodes %1 reach all others</source>
        <translation>只有节点 %1 能与其他所有节点相通</translation>
    </message>
    <message>
        <source>No node reaches a quorum: nobody can lead.</source>
        <translation>没有节点能联系到法定人数：谁都不能当领导者。</translation>
    </message>
    <message>
        <source>Each node still reaches a quorum, and could lead.</source>
        <translation>每个节点仍能联系到法定人数，都可能当领导者。</translation>
    </message>
    <message>
        <source>Each voter still reaches a quorum, and could lead.</source>
        <translation>每个投票节点仍能联系到法定人数，都可能当领导者。</translation>
    </message>
    <message>
        <source>Only node %1 reaches a quorum, and could lead.</source>
        <translation>只有节点 %1 能联系到法定人数，可能当领导者。</translation>
    </message>
    <message>
        <source>Only nodes %1 reach a quorum, and could lead.</source>
        <translation>只有节点 %1 能联系到法定人数，可能当领导者。</translation>
    </message>
    <message>
        <source>lost its leader</source>
        <translation>失去领导者</translation>
    </message>
    <message>
        <source>%1 of %2 voters</source>
        <translation>%2 个投票节点中的 %1 个</translation>
    </message>
    <message>
        <source>Each node answers without asking another one.</source>
        <translation>每个节点不问其他节点就应答。</translation>
    </message>
    <message>
        <source>No node reaches enough others to answer.</source>
        <translation>没有节点能联系到足够多的其他节点来应答。</translation>
    </message>
    <message>
        <source>Each node still reaches enough others to answer.</source>
        <translation>每个节点仍能联系到足够多的其他节点来应答。</translation>
    </message>
    <message>
        <source>Only these nodes reach enough others to answer: %1.</source>
        <translation>只有这些节点能联系到足够多的其他节点来应答：%1。</translation>
    </message>
    <message>
        <source>confirms nothing</source>
        <translation>什么也不确认</translation>
    </message>
</context>
<context>
    <name>KeptDialogs</name>
    <message>
        <source>no answer has come yet</source>
        <translation>还没有收到应答</translation>
    </message>
</context>
<context>
    <name>KeySheet</name>
    <message>
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>In presenter mode</source>
        <translation>在演示模式中</translation>
    </message>
    <message>
        <source>In the menus</source>
        <translation>菜单中</translation>
    </message>
    <message>
        <source>In the picture</source>
        <translation>在拓扑图中</translation>
    </message>
    <message>
        <source>Arrow keys</source>
        <translation>方向键</translation>
    </message>
    <message>
        <source>choose a node or a link</source>
        <translation>选择节点或链路</translation>
    </message>
    <message>
        <source>Ctrl+K, Ctrl+Shift+K</source>
        <translation>Ctrl+K, Ctrl+Shift+K</translation>
    </message>
    <message>
        <source>crash or restart the chosen node</source>
        <translation>使所选节点崩溃或重启</translation>
    </message>
    <message>
        <source>Ctrl+X, Ctrl+H</source>
        <translation>Ctrl+X, Ctrl+H</translation>
    </message>
    <message>
        <source>cut or heal the chosen link, or all links of the node</source>
        <translation>切断或恢复所选链路，或该节点的所有链路</translation>
    </message>
    <message>
        <source>+, -, 0</source>
        <translation>+, -, 0</translation>
    </message>
    <message>
        <source>zoom in, zoom out, the whole picture</source>
        <translation>放大、缩小、显示整个画面</translation>
    </message>
    <message>
        <source>Shift+Arrow keys</source>
        <translation>Shift+方向键</translation>
    </message>
    <message>
        <source>move the picture</source>
        <translation>移动画面</translation>
    </message>
    <message>
        <source>In a lesson</source>
        <translation>在课程中</translation>
    </message>
    <message>
        <source>1 to 4</source>
        <translation>1 到 4</translation>
    </message>
    <message>
        <source>choose that answer</source>
        <translation>选那个答案</translation>
    </message>
    <message>
        <source>Page Down</source>
        <translation>Page Down</translation>
    </message>
    <message>
        <source>do the task for me, or go on</source>
        <translation>替我完成任务，或者继续</translation>
    </message>
    <message>
        <source>In the rail</source>
        <translation>在右侧栏中</translation>
    </message>
    <message>
        <source>Up, Down</source>
        <translation>上、下</translation>
    </message>
    <message>
        <source>the panel above, the one below</source>
        <translation>上一个面板、下一个面板</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Enter</translation>
    </message>
    <message>
        <source>open it, close it</source>
        <translation>打开、关闭</translation>
    </message>
    <message>
        <source>Shift+click</source>
        <translation>Shift+点击</translation>
    </message>
    <message>
        <source>open it below the open panel</source>
        <translation>在已打开的面板下方打开</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>from a panel back to the picture</source>
        <translation>从面板回到图中</translation>
    </message>
    <message>
        <source>In the logs</source>
        <translation>在日志中</translation>
    </message>
    <message>
        <source>choose a node and a transaction</source>
        <translation>选择节点和事务</translation>
    </message>
    <message>
        <source>show the moment of the last thing that became true there</source>
        <translation>显示该处最后一次变化的时刻</translation>
    </message>
    <message>
        <source>+, -, End</source>
        <translation>+, -, End</translation>
    </message>
    <message>
        <source>wider, narrower; follow the newest</source>
        <translation>变宽、变窄；跟随最新</translation>
    </message>
    <message>
        <source>In the time band</source>
        <translation>在时间一行中</translation>
    </message>
    <message>
        <source>Left, Right</source>
        <translation>Left, Right</translation>
    </message>
    <message>
        <source>the mark before, the next one</source>
        <translation>前一个、后一个标记</translation>
    </message>
    <message>
        <source>Home, End</source>
        <translation>Home、End</translation>
    </message>
    <message>
        <source>the begin of the run, the present</source>
        <translation>运行的开头、现在</translation>
    </message>
    <message>
        <source>all lanes, and closes them again</source>
        <translation>打开所有泳道，再按一次关上</translation>
    </message>
    <message>
        <source>In the lanes of the timeline</source>
        <translation>在时间线的泳道中</translation>
    </message>
    <message>
        <source>the event before and after it in the lane</source>
        <translation>同一泳道中的前一个和后一个事件</translation>
    </message>
    <message>
        <source>Ctrl+Left, Ctrl+Right</source>
        <translation>Ctrl+Left, Ctrl+Right</translation>
    </message>
    <message>
        <source>its cause, and what it caused</source>
        <translation>它的起因，以及它引发的事件</translation>
    </message>
    <message>
        <source>show its moment in all views</source>
        <translation>在所有视图中显示其时刻</translation>
    </message>
    <message>
        <source>+, -, Home, End</source>
        <translation>+, -, Home, End</translation>
    </message>
    <message>
        <source>zoom; the begin of the run; follow its end</source>
        <translation>缩放；运行的开头；跟随末尾</translation>
    </message>
    <message>
        <source>In the charts</source>
        <translation>在图表中</translation>
    </message>
    <message>
        <source>zoom in, zoom out, end the zoom</source>
        <translation>放大、缩小、结束缩放</translation>
    </message>
    <message>
        <source>earlier, later, while zoomed</source>
        <translation>缩放时向前、向后</translation>
    </message>
    <message>
        <source>In the znodes</source>
        <translation>在 znode 中</translation>
    </message>
    <message>
        <source>Ctrl+F, Ctrl+Shift+F, Ctrl+L</source>
        <translation>Ctrl+F, Ctrl+Shift+F, Ctrl+L</translation>
    </message>
    <message>
        <source>filter here, search below, type a path</source>
        <translation>在此过滤，向下搜索，输入路径</translation>
    </message>
    <message>
        <source>F8, Shift+F8</source>
        <translation>F8, Shift+F8</translation>
    </message>
    <message>
        <source>next and previous difference of two nodes</source>
        <translation>两个节点的下一处和上一处差异</translation>
    </message>
</context>
<context>
    <name>LabFields</name>
    <message>
        <source>Draw a seed</source>
        <translation>随机抽取一个种子</translation>
    </message>
    <message>
        <source>S&amp;eed</source>
        <translation>种子(&amp;E)</translation>
    </message>
    <message>
        <source>Of all that is drawn: the same seed and the same commands give the same run: seed=</source>
        <translation>一切随机抽取的来源：种子相同、命令相同，运行就相同：seed=</translation>
    </message>
    <message>
        <source>Start &amp;paused</source>
        <translation>以暂停状态开始(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Link delay</source>
        <translation>链路时延(&amp;L)</translation>
    </message>
    <message>
        <source>Of a message one way; each takes 80 to 120 % of it: latency=</source>
        <translation>一条消息的单程时延；每条取其 80% 到 120%：latency=</translation>
    </message>
    <message>
        <source>&amp;fsync</source>
        <translation>fsync(&amp;F)</translation>
    </message>
    <message>
        <source>Of one durable write; each takes 80 to 120 % of it: fsync=</source>
        <translation>一次持久写入的耗时；每次取其 80% 到 120%：fsync=</translation>
    </message>
</context>
<context>
    <name>LampRow</name>
    <message>
        <source>Nothing to judge yet.</source>
        <translation>尚无可判定的内容。</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Select the record that broke it in the event list</source>
        <translation>在事件列表中选中违反它的记录</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1%2</translation>
    </message>
    <message>
        <source>not tested yet</source>
        <translation>尚未检验</translation>
    </message>
    <message>
        <source>Times judged: %1.</source>
        <translation>判断次数：%1。</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>被打破</translation>
    </message>
    <message>
        <source>%1. Times looked at: %2, judged: %3, broken: %4</source>
        <translation>%1。查看次数：%2，判断：%3，被打破：%4</translation>
    </message>
</context>
<context>
    <name>LampsPanel</name>
    <message>
        <source>The checks report as soon as the ensemble runs.</source>
        <translation>集群一运行，检查就会给出结果。</translation>
    </message>
    <message>
        <source>%1 hold</source>
        <translation>%1 项成立</translation>
    </message>
    <message>
        <source>In the whole run: %1</source>
        <translation>整个运行中：%1</translation>
    </message>
    <message>
        <source>%1 not tested yet</source>
        <translation>%1 项尚未检验</translation>
    </message>
    <message numerus="yes">
        <source>%n not tested yet</source>
        <translation>
            <numerusform>%n 项尚未检验</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 broken</source>
        <translation>%1 项被打破</translation>
    </message>
</context>
<context>
    <name>LanguageChoice</name>
    <message>
        <source>As the &amp;system</source>
        <translation>跟随系统(&amp;S)</translation>
    </message>
</context>
<context>
    <name>LessonColumn</name>
    <message>
        <source>All lessons</source>
        <translation>全部课程</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>上一步</translation>
    </message>
    <message>
        <source>Do it for me</source>
        <translation>替我做</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>step %1 of %2</source>
        <translation>第 %1 步，共 %2 步</translation>
    </message>
    <message>
        <source>Watch the picture: the run shows the answer.</source>
        <translation>请看图：运行会给出答案。</translation>
    </message>
    <message>
        <source>You guessed right.</source>
        <translation>你猜对了。</translation>
    </message>
    <message>
        <source>The run went another way than this step expects.</source>
        <translation>运行的走向与这一步预期的不同。</translation>
    </message>
    <message>
        <source>Back plays the step again.</source>
        <translation>“上一步”会重新播放这一步。</translation>
    </message>
    <message>
        <source>That was the lesson.</source>
        <translation>这一课结束了。</translation>
    </message>
    <message>
        <source>The run goes on, and is yours: a right click on a node breaks it. The tab Explore has more tools.</source>
        <translation>运行还在继续，现在归你了：右键点击节点可以制造故障。“探索”标签页里有更多工具。</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>First choose an answer.</source>
        <translation>请先选择一个答案。</translation>
    </message>
    <message>
        <source>First do what the lesson asks for.</source>
        <translation>请先完成课程要求的操作。</translation>
    </message>
    <message>
        <source>Plays the lesson again up to step %1</source>
        <translation>从头重放本课，直到第 %1 步</translation>
    </message>
    <message>
        <source>Time waits for you.</source>
        <translation>时间停着，等你作答。</translation>
    </message>
    <message>
        <source>Why do you think so?</source>
        <translation>为什么这样想？</translation>
    </message>
    <message>
        <source>What happened?</source>
        <translation>发生了什么？</translation>
    </message>
    <message>
        <source>Answers: %1</source>
        <translation>答案：%1</translation>
    </message>
    <message>
        <source>You guessed %1 of %2 right.</source>
        <translation>你猜对了 %1 个，共 %2 个。</translation>
    </message>
    <message>
        <source>Not quite.</source>
        <translation>不对。</translation>
    </message>
    <message>
        <source>Why not &quot;%1&quot;?</source>
        <translation>为什么不是“%1”？</translation>
    </message>
    <message>
        <source>You are looking at the past. Press Return, below, to go on.</source>
        <translation>你正在看过去。按下方的“返回”继续。</translation>
    </message>
    <message>
        <source>Time stands still. Press Continue, below, to see the answer.</source>
        <translation>时间停着。按下方的“继续”来看答案。</translation>
    </message>
    <message>
        <source>Press Next to see what happens.</source>
        <translation>按“下一步”看看会发生什么。</translation>
    </message>
</context>
<context>
    <name>LessonList</name>
    <message>
        <source>Learn</source>
        <translation>学习</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>%1 of %2 steps</source>
        <translation>%1/%2 步</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n 步</numerusform>
        </translation>
    </message>
    <message>
        <source>Return to the lesson</source>
        <translation>返回课程</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>The files with the questions are not installed.</source>
        <translation>没有安装问题所在的文件。</translation>
    </message>
    <message>
        <source>Choose a question. First you guess, then the run shows the answer. F5 shows it to a class.</source>
        <translation>选一个问题。先猜一猜，再由运行给出答案。按 F5 可向全班演示。</translation>
    </message>
</context>
<context>
    <name>ListenAddress</name>
    <message>
        <source>Other computers can connect at %1, and there is no protection: whoever reaches that address can read, change and delete all data.</source>
        <translation>其他计算机可以通过 %1 连接，而且没有任何保护：能访问该地址的人都能读取、修改和删除全部数据。</translation>
    </message>
</context>
<context>
    <name>LiveFacts</name>
    <message>
        <source>%1    - %2</source>
        <translation>%1    - %2</translation>
    </message>
    <message>
        <source>%1    - not done: %2</source>
        <translation>%1    - 未执行：%2</translation>
    </message>
</context>
<context>
    <name>LocalEnsembleDialog</name>
    <message>
        <source>Server processes</source>
        <translation>服务器进程</translation>
    </message>
    <message>
        <source>Each server has its zoo.cfg, its data and its log there</source>
        <translation>每台服务器的 zoo.cfg、数据和日志都在其中</translation>
    </message>
    <message>
        <source>&amp;Browse...</source>
        <translation>浏览(&amp;B)...</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>文件夹(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Voters</source>
        <translation>投票节点(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Observers</source>
        <translation>观察者(&amp;O)</translation>
    </message>
    <message>
        <source>First client &amp;port</source>
        <translation>首个客户端端口(&amp;P)</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>开始(&amp;S)</translation>
    </message>
    <message>
        <source>Folder of the ensemble</source>
        <translation>集群所在的文件夹</translation>
    </message>
    <message>
        <source>The folder holds an ensemble: it goes on with its data.</source>
        <translation>该文件夹中已有一个集群：将沿用其数据继续运行。</translation>
    </message>
    <message>
        <source>The folder holds zoo.cfg files that were not made here: the servers are started as they are, for clients at %1.</source>
        <translation>该文件夹中有并非在此生成的 zoo.cfg 文件：服务器将按原样启动，客户端地址为 %1。</translation>
    </message>
    <message>
        <source>Lines that each server&apos;s zoo.cfg gets, too; tickTime, initLimit and syncLimit among them</source>
        <translation>同样写入每台服务器 zoo.cfg 的行；tickTime、initLimit 和 syncLimit 亦可</translation>
    </message>
    <message>
        <source>More of &amp;zoo.cfg</source>
        <translation>更多 zoo.cfg 行(&amp;Z)</translation>
    </message>
    <message>
        <source>&amp;Keep running when this window closes</source>
        <translation>关闭此窗口后继续运行(&amp;K)</translation>
    </message>
    <message>
        <source>The servers belong to a process of their own. Whoever opens the folder takes them up again.</source>
        <translation>服务器属于一个独立的进程。打开此文件夹即可重新接管它们。</translation>
    </message>
    <message>
        <source>&amp;Take up</source>
        <translation>接管(&amp;T)</translation>
    </message>
    <message>
        <source>The servers in the folder run already, without a window: they are taken up as they are.</source>
        <translation>此文件夹中的服务器已在无窗口运行：将按原样接管它们。</translation>
    </message>
    <message>
        <source>A new ensemble.</source>
        <translation>新的集群。</translation>
    </message>
    <message>
        <source>The servers end with this window.</source>
        <translation>服务器随此窗口结束。</translation>
    </message>
    <message>
        <source>Looking into the folder...</source>
        <translation>正在查看该文件夹…</translation>
    </message>
    <message>
        <source>Port %1 of server %2 is in use.</source>
        <translation>服务器 %2 的端口 %1 已被占用。</translation>
    </message>
    <message>
        <source>No room for all ports of the servers below %1.</source>
        <translation>%1 以下放不下服务器的所有端口。</translation>
    </message>
    <message>
        <source>Port %1 is in use, and too few above it are free.</source>
        <translation>端口 %1 已被占用，其上的空闲端口不够。</translation>
    </message>
    <message>
        <source>Port %1 is in use. %2 to %3 are free.</source>
        <translation>端口 %1 已被占用。%2 到 %3 空闲。</translation>
    </message>
    <message>
        <source>Another window runs the servers in this folder.</source>
        <translation>另一个窗口正在运行此文件夹中的服务器。</translation>
    </message>
    <message>
        <source>Of server 1; the others follow.</source>
        <translation>服务器 1 的端口，其他依次往后。</translation>
    </message>
    <message>
        <source>T&amp;imes as in production</source>
        <translation>与生产环境相同的时间(&amp;I)</translation>
    </message>
    <message>
        <source>Sessions last 4 to 40 s, and after the death of the leader nobody writes for more than half a second, as with Apache&apos;s servers. Quicker servers can hide the faults of your program.</source>
        <translation>会话持续 4 到 40 秒，领导者死掉后有半秒多无法写入，与 Apache 的服务器一样。更快的服务器可能掩盖你的程序的毛病。</translation>
    </message>
</context>
<context>
    <name>LockLine</name>
    <message>
        <source>Show the lock</source>
        <translation>查看这把锁</translation>
    </message>
    <message>
        <source>%1 holds the lock %2.</source>
        <translation>%1 持有锁 %2。</translation>
    </message>
    <message>
        <source>Nobody holds the lock %1.</source>
        <translation>没有谁持有锁 %1。</translation>
    </message>
    <message>
        <source>%1 holds the lock %2. Its znode has the %3.</source>
        <comment>data and their text</comment>
        <translation>%1 持有锁 %2。它的 znode 里有%3。</translation>
    </message>
    <message>
        <source>Before, %1 lost it. %2</source>
        <comment>a client, the lock</comment>
        <translation>此前 %1 失去了它。%2</translation>
    </message>
</context>
<context>
    <name>LockScene</name>
    <message>
        <source>The clients are on their way to the lock.</source>
        <translation>客户端正在前来取锁。</translation>
    </message>
    <message>
        <source>Nobody wants a lock yet. The lock of any program appears here by itself.</source>
        <translation>还没有谁要锁。任何程序的锁都会自动出现在这里。</translation>
    </message>
    <message>
        <source>the lowest number holds the lock</source>
        <translation>编号最小的持有锁</translation>
    </message>
    <message>
        <source>next</source>
        <comment>in the queue</comment>
        <translation>下一个</translation>
    </message>
    <message>
        <source>place %1</source>
        <comment>in the queue</comment>
        <translation>第 %1 位</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>reads, with others</source>
        <translation>与其他客户端一起读</translation>
    </message>
    <message>
        <source>holds the lock</source>
        <translation>持有锁</translation>
    </message>
    <message>
        <source>is frozen</source>
        <translation>被冻结</translation>
    </message>
    <message>
        <source>has crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>%1
session %2, timeout %3 s
token (czxid) %4</source>
        <translation>%1
会话 %2，超时 %3 秒
令牌（czxid）%4</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>none</source>
        <comment>a token</comment>
        <translation>无</translation>
    </message>
    <message>
        <source>The file they share</source>
        <translation>它们共用的文件</translation>
    </message>
    <message>
        <source>Highest token seen: %1</source>
        <translation>见过的最大令牌：%1</translation>
    </message>
    <message>
        <source>write, token %1</source>
        <translation>写入，令牌 %1</translation>
    </message>
    <message>
        <source>Nobody could tell it that the lock had gone to another.</source>
        <translation>谁也无法告诉它，锁已经归了别人。</translation>
    </message>
    <message>
        <source>It has written over the work of the new holder.</source>
        <translation>它覆盖了新持有者的工作。</translation>
    </message>
    <message>
        <source>refused: %1 &lt; %2</source>
        <translation>已拒绝：%1 &lt; %2</translation>
    </message>
    <message>
        <source>taken: no fence</source>
        <translation>已接受：没有栅栏</translation>
    </message>
    <message>
        <source>first, not told yet</source>
        <translation>排第一，尚未得知</translation>
    </message>
    <message>
        <source>Without a connection it has stopped by itself.</source>
        <translation>它没有连接，已自行停下。</translation>
    </message>
    <message numerus="yes">
        <source>%n client(s) were told that a place is free</source>
        <translation>
            <numerusform>已通知 %n 个客户端：有一个位置空出</numerusform>
        </translation>
    </message>
    <message>
        <source>gives the lock back</source>
        <translation>正在归还锁</translation>
    </message>
    <message>
        <source>The next holder had not written yet, so the file could not tell.</source>
        <translation>下一个持有者还没有写入，所以文件无从得知。</translation>
    </message>
    <message>
        <source>Frozen for %1. It still believes that it holds the lock.</source>
        <translation>已冻结 %1。它仍以为自己持有锁。</translation>
    </message>
    <message>
        <source>It still believes that it holds the lock.</source>
        <translation>它仍以为自己持有锁。</translation>
    </message>
    <message>
        <source>taken: no newer token</source>
        <translation>已接受：没有更新的令牌</translation>
    </message>
    <message>
        <source>Nobody wants to lead yet. The election of any program appears here by itself.</source>
        <translation>还没有人想当领导者。任何程序的选举都会自动出现在这里。</translation>
    </message>
    <message>
        <source>the lowest number leads</source>
        <translation>编号最小的领导</translation>
    </message>
    <message>
        <source>resigns</source>
        <translation>正在辞去领导</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>正在领导</translation>
    </message>
    <message>
        <source>%1, and others watch it together</source>
        <translation>%1，其他客户端一起监听它</translation>
    </message>
    <message>
        <source>led before, token %1</source>
        <translation>曾经领导，令牌 %1</translation>
    </message>
    <message>
        <source>lost it, token %1</source>
        <translation>失去了锁，令牌 %1</translation>
    </message>
    <message>
        <source>Frozen for %1. It still believes that it leads.</source>
        <translation>已冻结 %1，仍以为自己在领导。</translation>
    </message>
    <message>
        <source>It still believes that it leads.</source>
        <translation>它仍以为自己在领导。</translation>
    </message>
    <message>
        <source>The candidates are on their way.</source>
        <translation>候选者正在前来。</translation>
    </message>
    <message>
        <source>kazoo and Curator do not wait for each other: each overlooks the names that the other gives</source>
        <translation>kazoo 和 Curator 不会互相等待：各自都看不见对方起的名字</translation>
    </message>
    <message>
        <source>nobody leads now</source>
        <translation>现在没有领导者</translation>
    </message>
    <message>
        <source>nobody holds the lock now</source>
        <translation>现在没有谁持有锁</translation>
    </message>
    <message>
        <source>%1 leads because the session of %2 expired</source>
        <translation>%2 的会话过期了，所以由 %1 领导</translation>
    </message>
    <message>
        <source>%1 got the lock because the session of %2 expired</source>
        <translation>%2 的会话过期了，所以 %1 得到了锁</translation>
    </message>
    <message>
        <source>waits, cut off</source>
        <translation>等待中，已切断</translation>
    </message>
    <message>
        <source>leads, cut off</source>
        <translation>领导中，已切断</translation>
    </message>
    <message>
        <source>holds it, cut off</source>
        <translation>持有锁，已切断</translation>
    </message>
    <message>
        <source>Token %1</source>
        <translation>令牌 %1</translation>
    </message>
    <message>
        <source>czxid 0x%1</source>
        <translation>czxid 0x%1</translation>
    </message>
    <message>
        <source>The leader sends it with each write. Your database must refuse smaller ones.</source>
        <translation>领导者每次写入都带上它。你的数据库必须拒绝更小的数。</translation>
    </message>
    <message>
        <source>Send this number with each write. Your database must refuse smaller ones.</source>
        <translation>每次写入都带上这个数。你的数据库必须拒绝更小的数。</translation>
    </message>
</context>
<context>
    <name>LogGrid</name>
    <message>
        <source>Log grid</source>
        <translation>日志网格</translation>
    </message>
    <message>
        <source>A row for each node, a column for each transaction. Arrow keys choose a cell, Enter shows its moment, plus and minus change the width.</source>
        <translation>每行是一个节点，每列是一个事务。方向键选择单元格，Enter 显示其时刻，加号和减号改变宽度。</translation>
    </message>
    <message>
        <source>Show when: %1</source>
        <translation>显示此刻：%1</translation>
    </message>
    <message>
        <source>Follow the newest</source>
        <translation>跟随最新</translation>
    </message>
    <message>
        <source>No transaction yet. Each one will be a column here.</source>
        <translation>还没有事务。每个事务将在此占一列。</translation>
    </message>
</context>
<context>
    <name>LossWords</name>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>It has not been told, and may still be working.</source>
        <translation>它还没有得知，可能仍在工作。</translation>
    </message>
    <message>
        <source>It may not know, and may still be working.</source>
        <translation>它可能并不知情，可能仍在工作。</translation>
    </message>
    <message>
        <source>Its session expired at %1. %2</source>
        <translation>它的会话在 %1时过期。%2</translation>
    </message>
    <message>
        <source>%1 Meanwhile %2 took over.</source>
        <translation>%1其间 %2 已经接手。</translation>
    </message>
    <message>
        <source>It had closed its connection at %1: the program has probably ended.</source>
        <translation>它在 %1时已关闭连接：程序多半已经结束。</translation>
    </message>
    <message>
        <source>It may have worked until %1.</source>
        <translation>它可能一直工作到 %1。</translation>
    </message>
    <message>
        <source>data &quot;%1&quot;</source>
        <comment>of a znode</comment>
        <translation>数据“%1”</translation>
    </message>
    <message>
        <source>It was told at %1, and has to stop by itself.</source>
        <translation>它在 %1时得知，必须自己停下。</translation>
    </message>
    <message>
        <source>It came back with a new session at %1.</source>
        <translation>它在 %1时带着新会话回来了。</translation>
    </message>
    <message>
        <source>%1 By then it may have worked for %2 after %3 took over.</source>
        <translation>%1到那时，它可能在 %3 接手后又工作了 %2。</translation>
    </message>
</context>
<context>
    <name>Luck</name>
    <message>
        <source>Nobody leads: there is no leader to crash.</source>
        <translation>当前没有领导者，没有可崩溃的。</translation>
    </message>
    <message>
        <source>Node %1, the leader, crashes with the next acknowledgement it counts.</source>
        <translation>领导者节点 %1 将在计入下一个确认时崩溃。</translation>
    </message>
    <message>
        <source>There are no two voters alive that may lead.</source>
        <translation>存活且可任领导者的投票节点不足两个。</translation>
    </message>
    <message>
        <source>Leader %1 loses its connections, and the votes of the best candidate, %2, wait until another has won.</source>
        <translation>领导者 %1 的连接中断；最佳候选者 %2 的选票被拦截，直到另一节点胜出。</translation>
    </message>
    <message>
        <source>The votes of the best candidate, %1, wait until another has won.</source>
        <translation>最佳候选者 %1 的选票被拦截，直到另一节点胜出。</translation>
    </message>
    <message>
        <source>Server processes run in real time: this takes a Lab.</source>
        <translation>服务器进程按真实时间运行：此操作只能在实验室中进行。</translation>
    </message>
    <message>
        <source>The votes of %1 wait until another has won.</source>
        <translation>%1 的选票等待，直到另一节点胜出。</translation>
    </message>
</context>
<context>
    <name>MainWindow</name>
    <message>
        <source>Lab - seed %1</source>
        <translation>实验室 - 种子 %1</translation>
    </message>
    <message>
        <source>Quorumscope</source>
        <translation>Quorumscope</translation>
    </message>
    <message>
        <source>%1 - Quorumscope</source>
        <translation>%1 - Quorumscope</translation>
    </message>
    <message>
        <source>Starting server processes in %1</source>
        <translation>正在 %1 中启动服务器进程</translation>
    </message>
    <message>
        <source>Local - %1</source>
        <translation>本机 - %1</translation>
    </message>
    <message>
        <source>The server processes in %1 go on when this window closes</source>
        <translation>关闭此窗口后，%1 中的服务器进程继续运行</translation>
    </message>
    <message>
        <source>Local, kept running - %1</source>
        <translation>本机，保持运行 - %1</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Not done: %1</source>
        <translation>未执行：%1</translation>
    </message>
    <message>
        <source>A program outside waits for its answer, because time is slow. A click on the pace brings real time.</source>
        <translation>时间太慢，外部程序在等待应答。单击速度按钮即可切换到真实时间。</translation>
    </message>
    <message>
        <source>You play now: the scenario has ended.</source>
        <translation>现在由你操作：场景已经结束。</translation>
    </message>
    <message>
        <source>Repeating the run...</source>
        <translation>正在重复运行...</translation>
    </message>
    <message>
        <source>The run stands where you left it. Press Space to go on from here.</source>
        <translation>运行停在你离开的地方。按空格从这里继续。</translation>
    </message>
    <message>
        <source>There is no move to take back.</source>
        <translation>没有可以收回的操作。</translation>
    </message>
    <message>
        <source>The run stands where you left it. Press Space to go on from here: the clients then ask only what you tell them.</source>
        <translation>运行停在你离开的地方。按空格从这里继续：此后客户端只按你的指示发请求。</translation>
    </message>
    <message numerus="yes">
        <source>This is the first of %n futures in the file. File &gt; Open lets you choose.</source>
        <translation>
            <numerusform>这是文件中 %n 种未来里的第一种。“文件 &gt; 打开”可以选择其他的。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MergeDialog</name>
    <message>
        <source>Merge %1</source>
        <translation>合并 %1</translation>
    </message>
    <message>
        <source>&amp;Save this text</source>
        <translation>保存此文本(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Overwrite theirs with mine</source>
        <translation>用我的覆盖对方的(&amp;O)</translation>
    </message>
    <message>
        <source>Theirs, version %1</source>
        <translation>对方的，版本 %1</translation>
    </message>
    <message>
        <source>Both changed this znode, in different places: the text on the left holds both changes. It is saved only if the znode still has version %1.</source>
        <translation>双方在不同位置更改了此 znode：左侧文本包含两者的更改。仅当该 znode 的版本仍为 %1 时才会保存。</translation>
    </message>
    <message>
        <source>Discard the merge?</source>
        <translation>放弃合并？</translation>
    </message>
    <message>
        <source>You have edited the merged text.</source>
        <translation>你修改过合并后的文本。</translation>
    </message>
    <message>
        <source>Before both changes, version %1</source>
        <translation>双方更改之前，版本 %1</translation>
    </message>
    <message>
        <source>&amp;Keep this text</source>
        <translation>保留此文本(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Discard mine…</source>
        <translation>放弃我的(&amp;D)…</translation>
    </message>
    <message>
        <source>Discard your text?</source>
        <translation>放弃你的文本？</translation>
    </message>
    <message>
        <source>Their version takes its place.</source>
        <translation>将改用对方的版本。</translation>
    </message>
    <message>
        <source>To save</source>
        <translation>待保存</translation>
    </message>
    <message numerus="yes">
        <source>⚠ %n conflict(s), from line %1 on: you both changed the same lines. The text on the left has yours there, so saving it undoes their change of those lines.</source>
        <translation>
            <numerusform>⚠ %n 处冲突，从第 %1 行起：双方更改了相同的行。左侧文本在这些位置采用你的，保存它会撤销对方对这些行的更改。</numerusform>
        </translation>
    </message>
    <message>
        <source>⚠ %1 So nothing is saved yet: your text goes back to the editor.</source>
        <translation>⚠ %1因此暂不保存：你的文本会回到编辑器。</translation>
    </message>
    <message>
        <source>Saves your text as it was before the merge, without any of their changes</source>
        <translation>保存合并之前你的文本，不含对方的任何更改</translation>
    </message>
    <message>
        <source>Discard their changes, and what you typed here?</source>
        <translation>放弃对方的更改以及你在此输入的内容？</translation>
    </message>
    <message>
        <source>Your text from before the merge is saved over theirs.</source>
        <translation>将用你合并之前的文本覆盖对方的。</translation>
    </message>
</context>
<context>
    <name>MessageCards</name>
    <message numerus="yes">
        <source>%n more message(s): see the Inbox</source>
        <translation>
            <numerusform>还有 %n 条消息：见“收件箱”</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MessageList</name>
    <message>
        <source>Fire</source>
        <translation>触发</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>投递</translation>
    </message>
    <message>
        <source>Messages and timers that wait</source>
        <translation>等待的消息和定时器</translation>
    </message>
    <message>
        <source>Let it run out</source>
        <translation>触发</translation>
    </message>
    <message>
        <source>Deliver it</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>Lose it</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Let it come twice</source>
        <translation>送达两次</translation>
    </message>
    <message>
        <source>It is lost, and never arrives.</source>
        <translation>它丢失了，永远不会到达。</translation>
    </message>
    <message>
        <source>It runs out now.</source>
        <translation>现在触发。</translation>
    </message>
    <message>
        <source>It arrives now. All others wait.</source>
        <translation>它现在到达，其他消息继续等待。</translation>
    </message>
</context>
<context>
    <name>MeterTable</name>
    <message>
        <source>Meters</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>%1: %2, %3</source>
        <comment>a meter, its value, details</comment>
        <translation>%1：%2，%3</translation>
    </message>
</context>
<context>
    <name>NamesScene</name>
    <message>
        <source>No name is given yet. The numbered znodes of any program appear here by themselves.</source>
        <translation>还没有分发名字。任何程序的带编号 znode 都会自动出现在这里。</translation>
    </message>
    <message>
        <source>the ensemble numbers the znodes, and no number comes twice while %1 lives</source>
        <translation>集群给 znode 编号；只要 %1 还在，编号就不会重复</translation>
    </message>
    <message>
        <source>The parent is gone: the next one begins with 0 again</source>
        <translation>父节点没有了：新的父节点又从 0 开始编号</translation>
    </message>
    <message>
        <source>Names, the newest first. The next number is %1</source>
        <translation>名字，最新的在前。下一个编号是 %1</translation>
    </message>
    <message>
        <source>given twice</source>
        <translation>重复了</translation>
    </message>
    <message>
        <source>after 2147483647</source>
        <translation>在 2147483647 之后</translation>
    </message>
    <message>
        <source>given twice, this one is deleted</source>
        <translation>重复了，这个已删除</translation>
    </message>
    <message>
        <source>is deleted</source>
        <translation>已删除</translation>
    </message>
</context>
<context>
    <name>Narrator</name>
    <message>
        <source>&amp;Back to the sentence before</source>
        <translation>回到上一句(&amp;B)</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>&amp;Forward to the next sentence</source>
        <translation>前往下一句(&amp;F)</translation>
    </message>
    <message>
        <source>Forward</source>
        <translation>前进</translation>
    </message>
    <message>
        <source>&amp;Why: to the cause</source>
        <translation>为什么：前往起因(&amp;W)</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>&amp;Return to the present</source>
        <translation>返回现在(&amp;R)</translation>
    </message>
    <message>
        <source>Return</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Shows the moment of the sentence before (Alt+Left)</source>
        <translation>显示上一句的时刻（Alt+Left）</translation>
    </message>
    <message>
        <source>Shows the moment of the next sentence; after the last one, the present (Alt+Right)</source>
        <translation>显示下一句的时刻；最后一句之后回到现在（Alt+Right）</translation>
    </message>
    <message>
        <source>Shows the newest moment again, and follows it (Ctrl+End)</source>
        <translation>重新显示最新时刻，并随之前进（Ctrl+End）</translation>
    </message>
    <message>
        <source>Shows the moment of the event that caused this one (Ctrl+Left)</source>
        <translation>显示引起此事的事件的时刻（Ctrl+Left）</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>还没有发生任何事。</translation>
    </message>
    <message>
        <source>%1.</source>
        <comment>a title before its sentence</comment>
        <translation>%1。</translation>
    </message>
    <message>
        <source>The ensemble has ended.</source>
        <translation>集群已结束。</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>Nothing that happened before caused this.</source>
        <translation>此前没有什么事件导致它。</translation>
    </message>
    <message>
        <source>You did this.</source>
        <translation>这是你做的。</translation>
    </message>
    <message>
        <source>The scenario did this.</source>
        <translation>这是场景做的。</translation>
    </message>
    <message>
        <source>A program did this.</source>
        <translation>这是一个程序做的。</translation>
    </message>
    <message>
        <source>The campaign did this.</source>
        <translation>这是测试活动做的。</translation>
    </message>
    <message>
        <source>Nothing in the ensemble caused it.</source>
        <translation>集群中没有什么导致它。</translation>
    </message>
    <message>
        <source>Lets the run go on until there is something new to say, and pauses it there (Alt+Right)</source>
        <translation>让运行继续，直到有新的内容可说，并在那里暂停（Alt+Right）</translation>
    </message>
    <message>
        <source>The command: %1</source>
        <translation>命令：%1</translation>
    </message>
    <message>
        <source>Client %1 asked for it.</source>
        <translation>这是客户端 %1 的请求。</translation>
    </message>
    <message>
        <source>A promise is broken: %1</source>
        <translation>承诺被打破：%1</translation>
    </message>
    <message>
        <source>A rule is broken: %1</source>
        <translation>规则被违反：%1</translation>
    </message>
</context>
<context>
    <name>NetworkShapes</name>
    <message>
        <source>Split</source>
        <translation>分裂</translation>
    </message>
    <message>
        <source>Bridge</source>
        <translation>桥</translation>
    </message>
    <message>
        <source>Ring</source>
        <translation>环</translation>
    </message>
    <message>
        <source>Chain</source>
        <translation>链</translation>
    </message>
    <message>
        <source>The leader is cut off from all others.</source>
        <translation>领导者与所有其他节点切断。</translation>
    </message>
    <message>
        <source>Two halves hear each other only through one node in the middle, which hears all.</source>
        <translation>两半只能通过中间一个听得到所有人的节点互相听到。</translation>
    </message>
    <message>
        <source>Each node hears only its two neighbours.</source>
        <translation>每个节点只听得到它的两个邻居。</translation>
    </message>
    <message>
        <source>Each node hears only its neighbours in a row, first and last only one.</source>
        <translation>每个节点只听得到排列中的邻居，首尾只有一个。</translation>
    </message>
    <message numerus="yes">
        <source>It takes %n node(s).</source>
        <translation>
            <numerusform>需要 %n 个节点。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nobody leads now.</source>
        <translation>现在没有领导者。</translation>
    </message>
    <message>
        <source>Without both there is no majority.</source>
        <translation>少了这两者便没有多数派。</translation>
    </message>
    <message>
        <source>Cut off the leader</source>
        <translation>切断领导者</translation>
    </message>
    <message>
        <source>A minority is cut off from the majority. The leader, if there is one, is in the minority.</source>
        <translation>少数派与多数派断开。如果有领导者，它在少数派一侧。</translation>
    </message>
</context>
<context>
    <name>NewEnsembleDialog</name>
    <message>
        <source>New ensemble</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>开始(&amp;S)</translation>
    </message>
    <message>
        <source>In a scenario</source>
        <translation>在场景中</translation>
    </message>
    <message>
        <source>In a shell</source>
        <translation>在命令行中</translation>
    </message>
    <message>
        <source>begin a scenario file with the line above</source>
        <translation>请用上面这一行开始一个场景文件</translation>
    </message>
    <message>
        <source>Copy: %1</source>
        <translation>复制：%1</translation>
    </message>
    <message>
        <source>Sa&amp;ve run...</source>
        <translation>保存运行(&amp;V)...</translation>
    </message>
    <message>
        <source>This run will be lost.</source>
        <translation>本次运行将会丢失。</translation>
    </message>
</context>
<context>
    <name>NodeInbox</name>
    <message>
        <source>Allow l&amp;ost and repeated messages</source>
        <translation>允许丢失和重复消息(&amp;O)</translation>
    </message>
    <message>
        <source>ZAB trusts its connections to be first in, first out. Losing or repeating a single message in one breaks what it builds on: what the lamps find after that says &quot;outside the model&quot;.</source>
        <translation>ZAB 依赖先进先出的连接。单独丢失或重复其中一条消息，就破坏了这一前提：此后发现的问题都会标注“超出模型”。</translation>
    </message>
    <message>
        <source>Messages and timers that wait, by node</source>
        <translation>各节点等待处理的消息和定时器</translation>
    </message>
    <message>
        <source>Enter delivers or fires what is chosen, Delete drops it.</source>
        <translation>按回车投递或触发所选项，按 Delete 丢弃。</translation>
    </message>
    <message>
        <source>&amp;Deliver</source>
        <translation>投递(&amp;D)</translation>
    </message>
    <message>
        <source>Ho&amp;ld</source>
        <translation>拦截(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Release</source>
        <translation>放行(&amp;R)</translation>
    </message>
    <message>
        <source>Dro&amp;p</source>
        <translation>丢弃(&amp;P)</translation>
    </message>
    <message>
        <source>D&amp;uplicate</source>
        <translation>重复(&amp;U)</translation>
    </message>
    <message>
        <source>Time stands: no timer runs out. Choose a message and deliver it: it arrives, and only it.</source>
        <translation>时间已停住，定时器不会到期。选择一条消息并投递：只有这一条会到达。</translation>
    </message>
    <message>
        <source>Messages and timers take their course. Deliver one at once, or hold it.</source>
        <translation>消息和定时器正常运行。可以立即投递某条消息，也可以将它拦截。</translation>
    </message>
    <message>
        <source>&amp;Fire</source>
        <translation>触发(&amp;F)</translation>
    </message>
    <message>
        <source>Choose a message or a timer above.</source>
        <translation>请先在上方选择一条消息或一个定时器。</translation>
    </message>
    <message>
        <source>Dro&amp;p: outside the model</source>
        <translation>丢弃(&amp;P)：超出模型</translation>
    </message>
    <message>
        <source>D&amp;uplicate: outside the model</source>
        <translation>重复(&amp;U)：超出模型</translation>
    </message>
</context>
<context>
    <name>NoticeBar</name>
    <message>
        <source>Close the notice (Esc)</source>
        <translation>关闭提示（Esc）</translation>
    </message>
    <message>
        <source>Close the notice</source>
        <translation>关闭提示</translation>
    </message>
</context>
<context>
    <name>OverviewStrip</name>
    <message>
        <source>The whole run; click or drag to go there</source>
        <translation>整个运行；单击或拖动以前往该处</translation>
    </message>
</context>
<context>
    <name>PanelFrame</name>
    <message>
        <source>A window of its own</source>
        <translation>放入单独的窗口</translation>
    </message>
    <message>
        <source>Close (Esc returns to the picture)</source>
        <translation>关闭（Esc 回到图中）</translation>
    </message>
</context>
<context>
    <name>PathBar</name>
    <message>
        <source>Path of the znode</source>
        <translation>znode 的路径</translation>
    </message>
    <message>
        <source>Path of the chosen znode; type another and press Enter (Ctrl+L)</source>
        <translation>所选 znode 的路径；输入其他路径后按 Enter（Ctrl+L）</translation>
    </message>
</context>
<context>
    <name>PauseAction</name>
    <message>
        <source>Lets virtual time run (Space)</source>
        <translation>让虚拟时间前进（空格键）</translation>
    </message>
    <message>
        <source>Stops virtual time (Space)</source>
        <translation>停住虚拟时间（空格键）</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>继续(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>暂停(&amp;P)</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
</context>
<context>
    <name>Paxos</name>
    <message>
        <source>%1 and %2 are both chosen: that must never happen</source>
        <translation>%1 和 %2 都被选定了：这绝不该发生</translation>
    </message>
    <message>
        <source>%1 is chosen, and yet another value can still be</source>
        <translation>%1 已选定，但别的值仍可能被选定</translation>
    </message>
    <message>
        <source>%1 is chosen, but no running node knows it</source>
        <translation>%1 已选定，但运行中的节点都不知道</translation>
    </message>
    <message>
        <source>%1 is chosen, and nobody knows it yet</source>
        <translation>%1 已选定，却还没有谁知道</translation>
    </message>
    <message>
        <source>%1 is chosen, and everybody knows it</source>
        <translation>%1 已选定，所有节点都知道</translation>
    </message>
    <message numerus="yes">
        <source>%1 is chosen, and %n node(s) know it</source>
        <translation>
            <numerusform>%1 已选定，%n 个节点知道</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is chosen, and %2 knows it</source>
        <translation>%1 已选定，%2 知道</translation>
    </message>
    <message>
        <source>%1 is chosen, and %2 know it</source>
        <translation>%1 已选定，%2 知道</translation>
    </message>
    <message>
        <source>Nothing is proposed yet: any value can win</source>
        <translation>还没有提议：任何值都可能胜出</translation>
    </message>
    <message>
        <source>Nothing is chosen yet</source>
        <translation>还没有选定</translation>
    </message>
    <message>
        <source>Nothing is chosen yet: any value can still win</source>
        <translation>还没有选定：任何值都仍可能胜出</translation>
    </message>
    <message>
        <source>From now on only %1 can win</source>
        <translation>从现在起只有 %1 能胜出</translation>
    </message>
    <message>
        <source>Nothing is chosen yet: %1 or %2 can win</source>
        <translation>还没有选定：%1 或 %2 可能胜出</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between values</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>nodes %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <comment>the last two names of nodes</comment>
        <translation>%1 或 %2</translation>
    </message>
</context>
<context>
    <name>PaxosCaptions</name>
    <message>
        <source>%1 has crashed</source>
        <translation>%1 崩溃了</translation>
    </message>
    <message>
        <source>%1 starts again</source>
        <translation>%1 重新启动</translation>
    </message>
    <message>
        <source>%1 is frozen</source>
        <translation>%1 冻结了</translation>
    </message>
    <message>
        <source>It does nothing, and the others hear only silence.</source>
        <translation>它什么都不做，其他节点只听到沉默。</translation>
    </message>
    <message>
        <source>%1 runs again</source>
        <translation>%1 继续运行</translation>
    </message>
    <message>
        <source>It goes on where it stood.</source>
        <translation>它从停下的地方继续。</translation>
    </message>
    <message numerus="yes">
        <source>%n link(s) are cut</source>
        <translation>
            <numerusform>切断了 %n 条链路</numerusform>
        </translation>
    </message>
    <message>
        <source>No message passes: %1.</source>
        <translation>消息无法通过：%1。</translation>
    </message>
    <message numerus="yes">
        <source>%n link(s) work again</source>
        <translation>
            <numerusform>%n 条链路恢复了</numerusform>
        </translation>
    </message>
    <message>
        <source>Messages pass again: %1.</source>
        <translation>消息又能通过：%1。</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) lost</source>
        <translation>
            <numerusform>丢失了 %n 条消息</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 never arrives: %2.</source>
        <translation>%1 永远不会到达：%2。</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) come twice</source>
        <translation>
            <numerusform>%n 条消息到达两次</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 comes twice: %2.</source>
        <translation>%1 到达两次：%2。</translation>
    </message>
    <message>
        <source>A bug is switched on, so this is not safe.</source>
        <translation>打开了一个错误，所以这并不安全。</translation>
    </message>
    <message>
        <source>An acceptor has lost its votes, so this is not safe.</source>
        <translation>有接收者丢失了投票，所以这并不安全。</translation>
    </message>
    <message>
        <source>%1 prepares ballot %2</source>
        <translation>%1 准备编号 %2</translation>
    </message>
    <message>
        <source>It asks the acceptors to accept nothing below, and to tell what they have accepted.</source>
        <translation>它请接收者不再接受更小的编号，并报告接受过什么。</translation>
    </message>
    <message>
        <source>%1 promises ballot %2</source>
        <translation>%1 承诺编号 %2</translation>
    </message>
    <message>
        <source>%1 promise ballot %2</source>
        <translation>%1 承诺编号 %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 may propose a value after %n more promise(s).</source>
        <translation>
            <numerusform>再有 %n 个承诺，%1 就可以提议一个值。</numerusform>
        </translation>
    </message>
    <message>
        <source>By the bug that is switched on, %1 is not told of %2.</source>
        <translation>由于打开了错误，%1 得不到关于 %2 的报告。</translation>
    </message>
    <message>
        <source>It tells %1 that it has accepted %2 in ballot %3.</source>
        <translation>它告诉 %1：自己在编号 %3 中接受过 %2。</translation>
    </message>
    <message>
        <source>They tell %1 that they have accepted %2 in ballot %3.</source>
        <translation>它们告诉 %1：自己在编号 %3 中接受过 %2。</translation>
    </message>
    <message>
        <source>%1 proposes %2</source>
        <translation>%1 提议 %2</translation>
    </message>
    <message>
        <source>The promises told it nothing, so it takes its own value.</source>
        <translation>承诺什么也没告诉它，所以它提议自己的值。</translation>
    </message>
    <message>
        <source>No promise told of another value, so it may take its own.</source>
        <translation>没有承诺提到别的值，所以它可以提议自己的值。</translation>
    </message>
    <message>
        <source>It asks the acceptors to accept %1 in ballot %2.</source>
        <translation>它请接收者在编号 %2 中接受 %1。</translation>
    </message>
    <message>
        <source>%1 has accepted it in ballot %2, and said so in its promise.</source>
        <translation>%1 在编号 %2 中接受过它，并在承诺里说了出来。</translation>
    </message>
    <message>
        <source>%1 proposes %2 again</source>
        <translation>%1 再次提议 %2</translation>
    </message>
    <message>
        <source>It may be chosen already, so no later ballot may change it.</source>
        <translation>它可能已经选定，所以后面的编号都不能改变它。</translation>
    </message>
    <message>
        <source>%1 has to propose %2</source>
        <translation>%1 只好提议 %2</translation>
    </message>
    <message>
        <source>It may be chosen already, and %1 cannot know: so it gives up %2, its own value.</source>
        <translation>它可能已经选定，而 %1 无从知道：所以放弃自己的值 %2。</translation>
    </message>
    <message numerus="yes">
        <source>%n ballot(s) in a row chose nothing: the proposers overtake each other. That is safe, but may go on for ever.</source>
        <translation>
            <numerusform>连续 %n 个编号什么都没选定：提议者互相超越。这是安全的，但可能永远继续下去。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 tries again with a higher ballot.</source>
        <translation>%1 用更大的编号再试。</translation>
    </message>
    <message>
        <source>Ballot %1 is rejected</source>
        <translation>编号 %1 被拒绝</translation>
    </message>
    <message>
        <source>%1 has promised ballot %2, which is higher.</source>
        <translation>%1 已承诺更大的编号 %2。</translation>
    </message>
    <message>
        <source>%1 accepts %2</source>
        <translation>%1 接受 %2</translation>
    </message>
    <message>
        <source>%1 accept %2</source>
        <translation>%1 接受 %2</translation>
    </message>
    <message>
        <source>It has promised nothing above ballot %1.</source>
        <translation>它没有承诺过比 %1 更大的编号。</translation>
    </message>
    <message>
        <source>They have promised nothing above ballot %1.</source>
        <translation>它们没有承诺过比 %1 更大的编号。</translation>
    </message>
    <message numerus="yes">
        <source>It is chosen as soon as %n more acceptor(s) accept it in this ballot.</source>
        <translation>
            <numerusform>在这个编号中再有 %n 个接收者接受，它就被选定。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 accepted %2 in ballot %3, and %4 of %5 are a quorum.</source>
        <translation>%1 在编号 %3 中接受了 %2，%5 个中的 %4 个就是法定人数。</translation>
    </message>
    <message>
        <source>A second value is chosen</source>
        <translation>选定了第二个值</translation>
    </message>
    <message>
        <source>%1 was chosen before, and no protocol may allow two.</source>
        <translation>之前已选定 %1，任何协议都不允许有两个。</translation>
    </message>
    <message>
        <source>%1 wants %2, but every quorum that it can ask has %3 in it, and they will tell.</source>
        <translation>%1 想要 %2，但它能询问的每个法定人数里都有 %3，它们会说出来。</translation>
    </message>
    <message>
        <source>Every quorum has %1 in it, so every later ballot hears of %2.</source>
        <translation>每个法定人数里都有 %1，所以后面的编号都会得知 %2。</translation>
    </message>
    <message>
        <source>Chosen</source>
        <translation>已选定</translation>
    </message>
    <message>
        <source>%1 knows that %2 is chosen</source>
        <translation>%1 知道 %2 已选定</translation>
    </message>
    <message>
        <source>%1 know that %2 is chosen</source>
        <translation>%1 知道 %2 已选定</translation>
    </message>
    <message>
        <source>A quorum has told of accepting it in ballot %1.</source>
        <translation>达到法定人数的接收者报告在编号 %1 中接受了它。</translation>
    </message>
    <message>
        <source>%1 has told it.</source>
        <translation>是 %1 告诉的。</translation>
    </message>
    <message>
        <source>It was chosen in ballot %1.</source>
        <translation>它在编号 %1 中被选定。</translation>
    </message>
    <message>
        <source>%1 cannot read what it has accepted</source>
        <translation>%1 读不出自己接受过什么</translation>
    </message>
    <message>
        <source>Its promises do not count until it accepts again.</source>
        <translation>在它再次接受之前，它的承诺不算数。</translation>
    </message>
    <message>
        <source>What it accepted may be chosen, and nobody may promise not to know.</source>
        <translation>它接受过的值可能已选定，谁也不能假装不知道。</translation>
    </message>
    <message>
        <source>By the bug that is switched on, it forgets what it has promised.</source>
        <translation>由于打开了错误，它会忘记自己的承诺。</translation>
    </message>
    <message>
        <source>Its disk keeps what it has promised and accepted.</source>
        <translation>它承诺和接受过的都留在磁盘上。</translation>
    </message>
    <message>
        <source>What it has sent is still under way.</source>
        <translation>它发出的消息仍在路上。</translation>
    </message>
    <message>
        <source>What it has learned is gone, and can be learned again.</source>
        <translation>它学到的已经丢失，但可以重新学到。</translation>
    </message>
    <message>
        <source>It holds to what its disk says of its promises and votes.</source>
        <translation>它遵守磁盘上记下的承诺和投票。</translation>
    </message>
    <message>
        <source>It has forgotten its value, but never uses a ballot twice.</source>
        <translation>它忘了自己的值，但绝不会把同一编号用两次。</translation>
    </message>
    <message>
        <source>It asks the acceptors what they have accepted.</source>
        <translation>它询问接收者接受过什么。</translation>
    </message>
    <message>
        <source>A quorum has promised: %1 may propose a value once it hears from them.</source>
        <translation>承诺已达到法定人数：%1 收到后就可以提议一个值。</translation>
    </message>
    <message>
        <source>%1 has accepted it in ballot %2, and the highest ballot counts.</source>
        <translation>%1 在编号 %2 中接受过它，而编号最大的才算数。</translation>
    </message>
    <message>
        <source>It is chosen already; this ballot only repeats it.</source>
        <translation>它已经被选定；这个编号只是重复它。</translation>
    </message>
    <message>
        <source>%1 refuse %2</source>
        <translation>%1 拒绝 %2</translation>
    </message>
    <message>
        <source>They have promised a higher ballot.</source>
        <translation>它们承诺过更大的编号。</translation>
    </message>
    <message>
        <source>%1 refuses %2</source>
        <translation>%1 拒绝 %2</translation>
    </message>
    <message>
        <source>It has promised ballot %1, and %2 comes in ballot %3.</source>
        <translation>它承诺过编号 %1，而 %2 的编号是 %3。</translation>
    </message>
    <message>
        <source>%1 has got %2</source>
        <translation>%1 得到了 %2</translation>
    </message>
    <message>
        <source>Its ballot %1 is still open, so it begins no other.</source>
        <translation>它的编号 %1 还没有结束，所以不开始新的编号。</translation>
    </message>
    <message>
        <source>It proposes %1 there, unless a promise tells of another value.</source>
        <translation>除非有承诺提到别的值，否则它在其中提议 %1。</translation>
    </message>
    <message>
        <source>It proposes %1 there, and %2 has to wait for a later ballot.</source>
        <translation>它在其中提议 %1，%2 要等以后的编号。</translation>
    </message>
    <message>
        <source>It has forgotten its promise of %1, so it may accept a lower ballot.</source>
        <translation>它忘了对 %1 的承诺，所以可能接受更低的编号。</translation>
    </message>
    <message>
        <source>They hold to a higher ballot already, while their disks write the promise.</source>
        <translation>它们已经按更高的编号行事，磁盘还在写下这个承诺。</translation>
    </message>
    <message>
        <source>By the bug that is switched on, half of the promises are enough for it.</source>
        <translation>由于打开的缺陷，一半的承诺对它就够了。</translation>
    </message>
    <message>
        <source>The other half may have accepted another value, and has not answered.</source>
        <translation>另一半可能已接受了别的值，而且没有回答。</translation>
    </message>
    <message>
        <source>Paxos tolerates message loss. Unanswered requests are sent again.</source>
        <translation>Paxos 容忍消息丢失。没有得到应答的请求会重发。</translation>
    </message>
    <message>
        <source>Paxos tolerates duplicates. No acceptor is counted twice.</source>
        <translation>Paxos 容忍重复消息。任何接受者都不会被计算两次。</translation>
    </message>
    <message>
        <source>A promise does not count if the acceptor cannot read its last vote.</source>
        <translation>如果接受者读不出自己上一次的投票，它的承诺就不算数。</translation>
    </message>
    <message>
        <source>It will reject lower ballots, and reports no accepted value.</source>
        <translation>它将拒绝更小的提案编号，并且没有报告已接受的值。</translation>
    </message>
    <message>
        <source>They will reject lower ballots, and report no accepted value.</source>
        <translation>它们将拒绝更小的提案编号，并且没有报告已接受的值。</translation>
    </message>
    <message>
        <source>A quorum of acceptors reported accepting it in ballot %1.</source>
        <translation>达到法定人数的接受者报告在提案编号 %1 中接受了它。</translation>
    </message>
    <message>
        <source>%1 knows that a value is already chosen.</source>
        <translation>%1 知道已经有值被选定。</translation>
    </message>
    <message>
        <source>%1 has nothing left to propose, so it does not retry.</source>
        <translation>%1 已没有需要提议的值，所以不再重试。</translation>
    </message>
    <message>
        <source>Its disk ignores fsync, so a power failure can lose promises and votes.</source>
        <translation>它的磁盘忽略 fsync，所以断电可能丢失承诺和投票。</translation>
    </message>
    <message>
        <source>Its disk has lost data, so it may reuse a ballot. That is not safe.</source>
        <translation>它的磁盘丢失了数据，所以可能重复使用提案编号。这是不安全的。</translation>
    </message>
    <message>
        <source>%1 must adopt the value of the highest-numbered accepted ballot reported, not %2. It also knows that a value is already chosen.</source>
        <translation>%1 必须采用承诺所报告的、编号最高的已接受提案的值，而不是 %2。它也知道已经有值被选定。</translation>
    </message>
</context>
<context>
    <name>PaxosForm</name>
    <message>
        <source>Each node plays all &amp;roles</source>
        <translation>每个节点担任所有角色(&amp;R)</translation>
    </message>
    <message>
        <source>as they should be</source>
        <translation>正确的规则</translation>
    </message>
    <message>
        <source>promises tell nothing</source>
        <translation>承诺里什么也不说</translation>
    </message>
    <message>
        <source>promises are forgotten</source>
        <translation>承诺会被忘记</translation>
    </message>
    <message>
        <source>half is a quorum</source>
        <translation>一半就算法定人数</translation>
    </message>
    <message>
        <source>a random time</source>
        <translation>随机时间</translation>
    </message>
    <message>
        <source>a fixed time</source>
        <translation>固定时间</translation>
    </message>
    <message>
        <source>not at all</source>
        <translation>不等待</translation>
    </message>
    <message>
        <source>Pr&amp;oposers</source>
        <translation>提议者(&amp;O)</translation>
    </message>
    <message>
        <source>They get values from clients: proposers=</source>
        <translation>从客户端得到值：proposers=</translation>
    </message>
    <message>
        <source>&amp;Acceptors</source>
        <translation>接收者(&amp;A)</translation>
    </message>
    <message>
        <source>They vote: acceptors=</source>
        <translation>参与投票：acceptors=</translation>
    </message>
    <message>
        <source>They find out what is chosen: learners=</source>
        <translation>弄清楚选定了什么：learners=</translation>
    </message>
    <message>
        <source>There are as many nodes as acceptors: replicas=</source>
        <translation>节点数等于接收者数：replicas=</translation>
    </message>
    <message>
        <source>R&amp;ules</source>
        <translation>规则(&amp;U)</translation>
    </message>
    <message>
        <source>With a mistake, two values can be chosen: variant=</source>
        <translation>规则有错误时，可能选定两个值：variant=</translation>
    </message>
    <message>
        <source>&amp;Wait after a rejection</source>
        <translation>被拒绝后等待(&amp;W)</translation>
    </message>
    <message>
        <source>Two proposers that never wait may overtake each other for ever: backoff=</source>
        <translation>两个从不等待的提议者可能永远互相超越：backoff=</translation>
    </message>
    <message>
        <source>Time without an answer, after which a message is sent once more: retry=</source>
        <translation>多久得不到回答就再发一次消息：retry=</translation>
    </message>
    <message>
        <source>Half is a quorum: this takes an even number of acceptors.</source>
        <translation>一半就算法定人数：这需要偶数个接收者。</translation>
    </message>
    <message>
        <source>Lear&amp;ners</source>
        <translation>学习者(&amp;N)</translation>
    </message>
    <message>
        <source>Ask again af&amp;ter</source>
        <translation>再次询问间隔(&amp;T)</translation>
    </message>
</context>
<context>
    <name>PaxosInbox</name>
    <message>
        <source>No message is under way.</source>
        <translation>没有消息在路上。</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) under way</source>
        <translation>
            <numerusform>%n 条消息在路上</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PaxosRow</name>
    <message>
        <source>Propose</source>
        <translation>提议</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>No node runs now.</source>
        <translation>现在没有节点在运行。</translation>
    </message>
    <message>
        <source>Crashes %1. The arrow lets you choose another node.</source>
        <translation>让 %1 崩溃。箭头可以选择别的节点。</translation>
    </message>
    <message>
        <source>Deliver next</source>
        <translation>投递下一条</translation>
    </message>
    <message>
        <source>Challenge</source>
        <translation>挑战</translation>
    </message>
    <message>
        <source>A game: you are the network, and deliver each message yourself</source>
        <translation>一个游戏：你就是网络，亲手投递每条消息</translation>
    </message>
    <message>
        <source>&amp;Break it: make two values chosen</source>
        <translation>打破它：让两个值都被选定(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Stall it: keep any value from being chosen</source>
        <translation>拖住它：不让任何值被选定(&amp;S)</translation>
    </message>
    <message>
        <source>No message is under way. Propose a value.</source>
        <translation>没有消息在路上。请提议一个值。</translation>
    </message>
    <message>
        <source>Do the hint</source>
        <translation>照提示做</translation>
    </message>
    <message>
        <source>Does what the hint in the Inbox says</source>
        <translation>照收件箱里的提示去做</translation>
    </message>
</context>
<context>
    <name>PaxosScene</name>
    <message>
        <source>Proposers</source>
        <translation>提议者</translation>
    </message>
    <message>
        <source>Acceptors</source>
        <translation>接收者</translation>
    </message>
    <message>
        <source>Learners</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>no promise yet</source>
        <translation>尚无承诺</translation>
    </message>
    <message>
        <source>promised</source>
        <translation>承诺</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>无法读出</translation>
    </message>
    <message>
        <source>nothing accepted</source>
        <translation>尚未接受</translation>
    </message>
    <message>
        <source>in %1</source>
        <comment>a ballot</comment>
        <translation>编号 %1</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未启动</translation>
    </message>
    <message>
        <source>wants</source>
        <translation>想要</translation>
    </message>
    <message>
        <source>proposes</source>
        <translation>提议</translation>
    </message>
    <message>
        <source>ballot %1</source>
        <translation>编号 %1</translation>
    </message>
    <message>
        <source>wants nothing yet</source>
        <translation>还没有值</translation>
    </message>
    <message>
        <source>knows</source>
        <translation>知道</translation>
    </message>
    <message>
        <source>has learned</source>
        <translation>学到</translation>
    </message>
    <message>
        <source>nothing</source>
        <comment>a learner has learned it</comment>
        <translation>尚无</translation>
    </message>
    <message>
        <source>No ballot has begun. Each one gets a tally here.</source>
        <translation>还没有开始编号。每个编号都会在这里有一张计票图。</translation>
    </message>
    <message>
        <source>no value yet</source>
        <translation>还没有值</translation>
    </message>
    <message>
        <source>Its client wants %1.</source>
        <translation>它的客户端想要 %1。</translation>
    </message>
    <message>
        <source>No client has given it a value.</source>
        <translation>还没有客户端给它值。</translation>
    </message>
    <message>
        <source>It proposes %1 in ballot %2.</source>
        <translation>它在编号 %2 中提议 %1。</translation>
    </message>
    <message>
        <source>It asks for promises for ballot %1.</source>
        <translation>它为编号 %1 征求承诺。</translation>
    </message>
    <message>
        <source>It has promised nothing yet.</source>
        <translation>它还没有作出承诺。</translation>
    </message>
    <message>
        <source>It accepts nothing below ballot %1.</source>
        <translation>它不接受比 %1 更小的编号。</translation>
    </message>
    <message>
        <source>It cannot read what it has accepted.</source>
        <translation>它读不出自己接受过什么。</translation>
    </message>
    <message>
        <source>It has accepted %1 in ballot %2.</source>
        <translation>它在编号 %2 中接受了 %1。</translation>
    </message>
    <message>
        <source>It has accepted nothing.</source>
        <translation>它什么都没有接受。</translation>
    </message>
    <message>
        <source>It knows that %1 is chosen.</source>
        <translation>它知道 %1 已选定。</translation>
    </message>
    <message>
        <source>It does not know yet what is chosen.</source>
        <translation>它还不知道选定了什么。</translation>
    </message>
    <message>
        <source>Ballot %1</source>
        <translation>编号 %1</translation>
    </message>
    <message>
        <source>nobody has promised it yet</source>
        <translation>还没有谁承诺</translation>
    </message>
    <message>
        <source>too late: a higher one is promised</source>
        <translation>太迟了：已承诺更大的编号</translation>
    </message>
    <message>
        <source>promised by %1; a higher one is ahead</source>
        <translation>%1 已承诺；但有更大的编号领先</translation>
    </message>
    <message>
        <source>promised by %1: a quorum</source>
        <translation>%1 已承诺：达到法定人数</translation>
    </message>
    <message numerus="yes">
        <source>promised by %1; %n more needed</source>
        <translation>
            <numerusform>%1 已承诺；还需要 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>was chosen; no acceptor has it now</source>
        <translation>曾被选定；现在没有接收者保存它</translation>
    </message>
    <message>
        <source>was chosen; now only %1 has it</source>
        <translation>曾被选定；现在只有 %1 保存它</translation>
    </message>
    <message>
        <source>chosen: accepted by %1, %2 of %3</source>
        <translation>已选定：%1 已接受（%2/%3）</translation>
    </message>
    <message>
        <source>nobody has accepted it yet</source>
        <translation>还没有谁接受</translation>
    </message>
    <message>
        <source>accepted by %1; a higher one is ahead</source>
        <translation>%1 已接受；但有更大的编号领先</translation>
    </message>
    <message numerus="yes">
        <source>accepted by %1; %n more needed</source>
        <translation>
            <numerusform>%1 已接受；还需要 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>writing promise</source>
        <translation>正在写入承诺</translation>
    </message>
    <message>
        <source>It refuses ballots below %1, and writes that to its disk before it answers.</source>
        <translation>它拒绝比 %1 更小的编号，写到磁盘之后才回答。</translation>
    </message>
    <message>
        <source>no promise on disk</source>
        <translation>磁盘上无承诺</translation>
    </message>
    <message>
        <source>promise on disk</source>
        <translation>磁盘上的承诺</translation>
    </message>
    <message>
        <source>Its disk holds no promise.</source>
        <translation>它的磁盘上没有承诺。</translation>
    </message>
    <message>
        <source>Its disk holds the promise to accept nothing below ballot %1.</source>
        <translation>它的磁盘上有承诺：不接受比 %1 更小的编号。</translation>
    </message>
</context>
<context>
    <name>Phrases</name>
    <message>
        <source>epoch %1 has a second leader: node %2 now, node %3 before (record %4)</source>
        <translation>纪元 %1 有第二个领导者：现在是节点 %2，此前是节点 %3（记录 %4）</translation>
    </message>
    <message>
        <source>epoch %1 began without %2 (%3), which was committed before it</source>
        <translation>纪元 %1 开始时缺少 %2（%3），而它在此之前已提交</translation>
    </message>
    <message>
        <source>epoch %1 begins without %2, which was answered ok</source>
        <translation>纪元 %1 开始时缺少 %2，而它已被成功应答</translation>
    </message>
    <message>
        <source>node %1 votes in round %2 after round %3</source>
        <translation>节点 %1 在第 %3 轮之后又在第 %2 轮投票</translation>
    </message>
    <message>
        <source>node %1 votes for itself with epoch %2 and %3; its disk holds epoch %4 and %5</source>
        <translation>节点 %1 以纪元 %2 和 %3 为自己投票；而其磁盘上是纪元 %4 和 %5</translation>
    </message>
    <message>
        <source>node %1 leads with equal votes of %2 of %3 voters</source>
        <translation>节点 %1 成为领导者，而 %3 个投票节点中只有 %2 个投出相同的选票</translation>
    </message>
    <message>
        <source>node %1 still waits for the leader it turned to, %2 after it did</source>
        <translation>节点 %1 转向其领导者 %2 之后，仍在等待它</translation>
    </message>
    <message>
        <source>node %1 serves in epoch %2, whose leader has %3 acks of %4 voters</source>
        <translation>节点 %1 在纪元 %2 中提供服务，而其领导者只有 %4 个投票节点中的 %3 个确认</translation>
    </message>
    <message>
        <source>node %1 serves in epoch %2 from %3, and the epoch began with %4</source>
        <translation>节点 %1 在纪元 %2 中从 %3 开始服务，而该纪元始于 %4</translation>
    </message>
    <message>
        <source>node %1 began to broadcast in epoch %2 without %3 (%4), which was delivered</source>
        <translation>节点 %1 在纪元 %2 开始广播时缺少 %3（%4），而它已被交付</translation>
    </message>
    <message>
        <source>node %1 began to broadcast in epoch %2 without %3 (%4), which is delivered now</source>
        <translation>节点 %1 在纪元 %2 开始广播时缺少 %3（%4），而它现在被交付</translation>
    </message>
    <message>
        <source>nodes %1 and %2 are synchronised with node %3 in epoch %4, and their disks differ in the first %5 transactions, up to %6 and %7</source>
        <translation>节点 %1 和 %2 在纪元 %4 中已与节点 %3 同步，而二者磁盘上的前 %5 个事务不同（分别到 %6 和 %7）</translation>
    </message>
    <message>
        <source>%1 names two transactions</source>
        <translation>%1 对应两个事务</translation>
    </message>
    <message>
        <source>node %1 proposes %2, the last before the wrap</source>
        <translation>节点 %1 提议 %2，即计数器回绕前的最后一个</translation>
    </message>
    <message>
        <source>node %1 proposes %2 right after number %3 of that epoch</source>
        <translation>节点 %1 紧接该纪元的第 %3 号提议 %2</translation>
    </message>
    <message>
        <source>node %1 applies %2, which it never handed to its log</source>
        <translation>节点 %1 应用 %2，而它从未将其交给自己的日志</translation>
    </message>
    <message>
        <source>node %1 applies %2 (%3), which nobody proposed</source>
        <translation>节点 %1 应用 %2（%3），而从未有人提议过它</translation>
    </message>
    <message>
        <source>node %1 applies %2 right after number %3 of that epoch</source>
        <translation>节点 %1 紧接该纪元的第 %3 号应用 %2</translation>
    </message>
    <message>
        <source>node %1 applies %2 after epoch %3</source>
        <translation>节点 %1 在纪元 %3 之后应用 %2</translation>
    </message>
    <message>
        <source>node %1 delivers %2 as number %3, where another node delivered %4</source>
        <translation>节点 %1 将 %2 作为第 %3 个交付，而另一节点在此处交付了 %4</translation>
    </message>
    <message>
        <source>node %1 commits %2 (%3) while of %4 voters none has it on disk</source>
        <translation>节点 %1 提交 %2（%3），而 %4 个投票节点中没有一个将其落盘</translation>
    </message>
    <message>
        <source>node %1 commits %2 (%3) while of %4 voters only node %5 has it on disk</source>
        <translation>节点 %1 提交 %2（%3），而 %4 个投票节点中只有节点 %5 将其落盘</translation>
    </message>
    <message>
        <source>node %1 establishes its epoch on %2 (%3) while of %4 voters none has it on disk</source>
        <translation>节点 %1 在 %2（%3）之上建立其纪元，而 %4 个投票节点中没有一个将其落盘</translation>
    </message>
    <message>
        <source>node %1 establishes its epoch on %2 (%3) while of %4 voters only node %5 has it on disk</source>
        <translation>节点 %1 在 %2（%3）之上建立其纪元，而 %4 个投票节点中只有节点 %5 将其落盘</translation>
    </message>
    <message>
        <source>%1 of node %2 reaches node %3 a second time</source>
        <translation>节点 %2 的 %1 第二次到达节点 %3</translation>
    </message>
    <message>
        <source>%1 of node %2 reaches node %3 after it saw the end of the connection</source>
        <translation>节点 %3 看到连接结束之后，节点 %2 的 %1 才到达</translation>
    </message>
    <message>
        <source>%1 of node %2 reaches node %3 before what was sent earlier (record %4) on the same connection</source>
        <translation>节点 %2 的 %1 先于同一连接上更早发送的消息（记录 %4）到达节点 %3</translation>
    </message>
    <message>
        <source>node %1 refuses %2 of node %3 (%4), which was in turn</source>
        <translation>节点 %1 拒绝节点 %3 的 %2（%4），而它符合次序</translation>
    </message>
    <message>
        <source>node %1 does not refuse %2 of node %3, which was out of turn</source>
        <translation>节点 %1 没有拒绝节点 %3 的 %2，而它不合次序</translation>
    </message>
    <message>
        <source>node %1 has to refuse %2 of node %3, which was out of turn</source>
        <translation>节点 %1 不得不拒绝节点 %3 的 %2，因为它不合次序</translation>
    </message>
    <message>
        <source>node %1 leaves %2 of node %3 unanswered, and that looks for a leader</source>
        <translation>节点 %1 不应答节点 %3 的 %2，而对方正在寻找领导者</translation>
    </message>
    <message>
        <source>node %1 acknowledges the new leader of epoch %2 with epoch %3 on disk</source>
        <translation>节点 %1 确认纪元 %2 的新领导者，而其磁盘上是纪元 %3</translation>
    </message>
    <message>
        <source>node %1 acknowledges %2, which its disk does not hold</source>
        <translation>节点 %1 确认 %2，而其磁盘上没有它</translation>
    </message>
    <message>
        <source>node %1 writes %2 to disk after epoch %3, whose history it belongs to</source>
        <translation>节点 %1 在写入纪元 %3 之后才将 %2 落盘，而它属于该纪元的历史</translation>
    </message>
    <message>
        <source>node %1 writes %2 to disk behind %3; before it comes %4</source>
        <translation>节点 %1 在磁盘上将 %2 写在 %3 之后；而它之前应是 %4</translation>
    </message>
    <message>
        <source>node %1 removes %2 (%3) from its disk, and it is committed</source>
        <translation>节点 %1 从其磁盘移除 %2（%3），而它已提交</translation>
    </message>
    <message>
        <source>node %1 finds a disk that no crash may leave behind, and does not start</source>
        <translation>节点 %1 发现任何崩溃都不应留下的磁盘状态，拒绝启动</translation>
    </message>
    <message>
        <source>the disk of node %1 goes back from accepted epoch %2 to %3</source>
        <translation>节点 %1 的磁盘从已接受纪元 %2 退回到 %3</translation>
    </message>
    <message>
        <source>the disk of node %1 goes back from current epoch %2 to %3</source>
        <translation>节点 %1 的磁盘从当前纪元 %2 退回到 %3</translation>
    </message>
    <message>
        <source>the disk of node %1 has current epoch %2 and has accepted only %3</source>
        <translation>节点 %1 的磁盘上当前纪元为 %2，而只接受到 %3</translation>
    </message>
    <message>
        <source>the disk of node %1 holds a transaction of epoch %2 and has accepted only %3</source>
        <translation>节点 %1 的磁盘上有纪元 %2 的事务，而只接受到 %3</translation>
    </message>
    <message>
        <source>node %1 serves at %2, which a replay of its own log does not reach</source>
        <translation>节点 %1 在 %2 处提供服务，而重放其自身日志到不了该处</translation>
    </message>
    <message>
        <source>node %1 serves at %2 with another tree in memory than a replay of its log gives</source>
        <translation>节点 %1 在 %2 处提供服务，而其内存中的树与重放其日志所得的不同</translation>
    </message>
    <message>
        <source>node %1 applies the multi at %2, which was refused, and its tree changes</source>
        <translation>节点 %1 应用 %2 处被拒绝的 multi，而其树发生了变化</translation>
    </message>
    <message>
        <source>node %1 applies the multi at %2, and not all of it</source>
        <translation>节点 %1 应用 %2 处的 multi，但不完整</translation>
    </message>
    <message>
        <source>after %1 (%2) node %3 holds other znodes than were committed</source>
        <translation>在 %1（%2）之后，节点 %3 持有的 znode 与已提交的不同</translation>
    </message>
    <message>
        <source>%1 (%2) does not count on by one</source>
        <translation>%1（%2）没有逐一递增计数</translation>
    </message>
    <message>
        <source>%1 does not end with a sequence number in ten places</source>
        <translation>%1 不以十位顺序号结尾</translation>
    </message>
    <message>
        <source>%1 was given a number that does not follow %2</source>
        <translation>%1 得到的顺序号不在 %2 之后</translation>
    </message>
    <message>
        <source>%1 (%2) of session %3 is let through, and the ACL of %4 does not permit it</source>
        <translation>会话 %3 的 %1（%2）被放行，而 %4 的 ACL 不允许</translation>
    </message>
    <message>
        <source>%1 (%2) of session %3 is refused, though the ACL of %4 permits it</source>
        <translation>会话 %3 的 %1（%2）被拒绝，而 %4 的 ACL 允许</translation>
    </message>
    <message>
        <source>%1 of %2 for session %3 is refused, though its ACL permits it</source>
        <translation>会话 %3 对 %2 的 %1 被拒绝，而其 ACL 允许</translation>
    </message>
    <message>
        <source>%1 of %2 for session %3 shows what its ACL hides</source>
        <translation>会话 %3 对 %2 的 %1 显示了其 ACL 所隐藏的内容</translation>
    </message>
    <message>
        <source>getACL of %1 for session %2 shows another list than the znode has</source>
        <translation>会话 %2 对 %1 的 getACL 显示的列表与 znode 的不同</translation>
    </message>
    <message>
        <source>getACL of %1 for session %2 shows another list than the one without the hashes</source>
        <translation>会话 %2 对 %1 的 getACL 显示的列表与隐去散列值的列表不同</translation>
    </message>
    <message>
        <source>closing session %1 at %2 leaves another tree at node %3 than it should</source>
        <translation>在 %2 关闭会话 %1 之后，节点 %3 上的树与应有的不同</translation>
    </message>
    <message>
        <source>closing session %1 at %2 leaves its ephemeral %3 behind</source>
        <translation>在 %2 关闭会话 %1 时留下了它的临时节点 %3</translation>
    </message>
    <message>
        <source>closing session %1 at %2 deletes %3, which is not its own</source>
        <translation>在 %2 关闭会话 %1 时删除了不属于它的 %3</translation>
    </message>
    <message>
        <source>session %1 begins a second time at %2</source>
        <translation>会话 %1 在 %2 第二次开始</translation>
    </message>
    <message>
        <source>after session %1 was closed, %2 (%3) of it is committed</source>
        <translation>会话 %1 关闭之后，它的 %2（%3）被提交</translation>
    </message>
    <message>
        <source>session %1 hears of %2, which it may not read</source>
        <translation>会话 %1 得知 %2 的变化，而它无权读取</translation>
    </message>
    <message>
        <source>session %1 is answered from %2, after it has seen %3</source>
        <translation>会话 %1 从 %2 得到应答，而它已经看到过 %3</translation>
    </message>
    <message>
        <source>session %1, which has seen all up to %2, names its watch on %3, and it is neither set nor fired</source>
        <translation>会话 %1（已看到 %2 为止的一切）重新登记对 %3 的监听，而它既未设置也未触发</translation>
    </message>
    <message>
        <source>session %1, which has seen all up to %2, is not told what changed at %3</source>
        <translation>会话 %1（已看到 %2 为止的一切）未被告知 %3 的变化</translation>
    </message>
    <message>
        <source>the watch on %1 fires again, and was not set again</source>
        <translation>对 %1 的监听再次触发，而它没有被重新设置</translation>
    </message>
    <message>
        <source>node %1 answers a client that watches %2 before it tells of the change</source>
        <translation>节点 %1 在通知变化之前就应答了监听 %2 的客户端</translation>
    </message>
    <message>
        <source>the event about %1 comes before that of an earlier transaction</source>
        <translation>关于 %1 的事件先于更早事务的事件到达</translation>
    </message>
    <message>
        <source>an event about %1, where nothing that was watched changed</source>
        <translation>出现关于 %1 的事件，而被监听的内容没有变化</translation>
    </message>
    <message>
        <source>%1 of session %2 is answered at %3, and %4 was answered before it was called</source>
        <translation>会话 %2 的 %1 在 %3 得到应答，而 %4 在它被调用之前已被应答</translation>
    </message>
    <message>
        <source>%1 of session %2 is answered at %3, where nothing is committed</source>
        <translation>会话 %2 的 %1 在 %3 得到应答，而该处没有已提交的事务</translation>
    </message>
    <message>
        <source>%1 of session %2 is answered at %3, where another request was committed</source>
        <translation>会话 %2 的 %1 在 %3 得到应答，而该处提交的是另一请求</translation>
    </message>
    <message>
        <source>%1 of session %2 is answered %3 at %4, which is not what that transaction did: %5</source>
        <translation>会话 %2 的 %1 在 %4 得到应答 %3，而该事务并非如此：%5</translation>
    </message>
    <message>
        <source>%1 of %2 is answered at %3, after an answer at %4 on the same connection</source>
        <translation>对 %2 的 %1 在 %3 得到应答，而同一连接上已有过 %4 处的应答</translation>
    </message>
    <message>
        <source>%1 of %2 is answered at %3, where nothing is committed</source>
        <translation>对 %2 的 %1 在 %3 得到应答，而该处没有已提交的事务</translation>
    </message>
    <message>
        <source>%1 of %2 is answered at %3 with something else than what the znode was there</source>
        <translation>对 %2 的 %1 在 %3 得到的应答与该 znode 当时的内容不同</translation>
    </message>
    <message>
        <source>%1 of %2 is answered %3 at %4, where there is no such znode</source>
        <translation>对 %2 的 %1 在 %4 得到应答 %3，而该处没有这个 znode</translation>
    </message>
    <message>
        <source>%1 of %2 is answered %3 at %4, where the znode exists</source>
        <translation>对 %2 的 %1 在 %4 得到应答 %3，而该 znode 存在</translation>
    </message>
    <message>
        <source>request %1 of session %2 is answered ok, and is not committed</source>
        <translation>会话 %2 的请求 %1 得到成功应答，而它没有提交</translation>
    </message>
    <message>
        <source>request %1 of session %2 was refused, and is done at %3</source>
        <translation>会话 %2 的请求 %1 被拒绝，而它在 %3 被执行</translation>
    </message>
    <message>
        <source>nodes %1 are undisturbed since %2, and do not all serve in one epoch %3 later</source>
        <translation>节点 %1 自 %2 起未受干扰，而 %3 之后仍未全部在同一纪元中服务</translation>
    </message>
    <message>
        <source>nodes %1 are undisturbed since %2, and node %3 served at %4 and stopped again</source>
        <translation>节点 %1 自 %2 起未受干扰，而节点 %3 在 %4 提供服务之后又停止了</translation>
    </message>
    <message>
        <source>nodes %1 are undisturbed since %2, and node %3 lacks what was committed by %4</source>
        <translation>节点 %1 自 %2 起未受干扰，而节点 %3 缺少在 %4 之前提交的内容</translation>
    </message>
    <message>
        <source>nodes %1 are undisturbed since %2, and node %3 let a client wait until it gave up</source>
        <translation>节点 %1 自 %2 起未受干扰，而节点 %3 让一个客户端等到放弃</translation>
    </message>
    <message>
        <source>nodes %1 are undisturbed since %2, and node %3 has not answered what it was asked at %4</source>
        <translation>节点 %1 自 %2 起未受干扰，而节点 %3 没有应答在 %4 收到的请求</translation>
    </message>
    <message>
        <source>its connection is over</source>
        <translation>其连接已结束</translation>
    </message>
    <message>
        <source>out of turn</source>
        <translation>不合次序</translation>
    </message>
    <message>
        <source>it contradicts the own history</source>
        <translation>与自身历史矛盾</translation>
    </message>
    <message>
        <source>its epoch is below the one promised</source>
        <translation>其纪元低于已承诺的纪元</translation>
    </message>
    <message>
        <source>not a voter&apos;s vote</source>
        <translation>并非投票节点的选票</translation>
    </message>
    <message>
        <source>nobody looks for a leader</source>
        <translation>没有节点在寻找领导者</translation>
    </message>
    <message>
        <source>%1 reaches node %2, said to come from node %3, which did not send it</source>
        <translation>%1 到达节点 %2，据称来自节点 %3，而该节点并未发送</translation>
    </message>
    <message>
        <source>%1 of session %2 is answered at %3, which was proposed before it was called</source>
        <translation>会话 %2 的 %1 在 %3 得到应答，而该事务在它被调用之前已被提出</translation>
    </message>
    <message>
        <source>a sync is answered at %1, and %2 was committed before it was called</source>
        <translation>sync 在 %1 得到应答，而 %2 在它被调用之前已提交</translation>
    </message>
    <message>
        <source>a learner has promised a later epoch</source>
        <translation>有学习者承诺了更晚的纪元</translation>
    </message>
    <message>
        <source>a follower has a more recent history</source>
        <translation>有跟随者的历史比自己更新</translation>
    </message>
    <message>
        <source>the counter of the epoch is used up</source>
        <translation>该纪元的计数器已用尽</translation>
    </message>
    <message>
        <source>no quorum of followers within initLimit</source>
        <translation>initLimit 内没有法定人数的跟随者</translation>
    </message>
    <message>
        <source>fewer than a quorum of followers heard within syncLimit</source>
        <translation>syncLimit 内有响应的跟随者不足法定人数</translation>
    </message>
    <message>
        <source>the elected leader accepts no connection</source>
        <translation>当选的领导者不接受连接</translation>
    </message>
    <message>
        <source>lost the connection to the leader</source>
        <translation>与领导者的连接已断开</translation>
    </message>
    <message>
        <source>not synchronised within initLimit</source>
        <translation>initLimit 内未能同步</translation>
    </message>
    <message>
        <source>leader not heard for syncLimit</source>
        <translation>syncLimit 内没有领导者的消息</translation>
    </message>
    <message>
        <source>a packet for a service that has not begun</source>
        <translation>服务尚未开始就收到数据包</translation>
    </message>
    <message>
        <source>the leader proposes an epoch below the one accepted</source>
        <translation>领导者提议的纪元低于已接受的纪元</translation>
    </message>
    <message>
        <source>TRUNC below the own snapshot</source>
        <translation>TRUNC 低于自身的快照</translation>
    </message>
    <message>
        <source>TRUNC to a zxid that the log does not hold</source>
        <translation>TRUNC 到日志中没有的 zxid</translation>
    </message>
    <message>
        <source>a piece of a snapshot out of turn</source>
        <translation>快照片段的次序不对</translation>
    </message>
    <message>
        <source>NEWLEADER in the middle of a snapshot</source>
        <translation>快照传输中途收到 NEWLEADER</translation>
    </message>
    <message>
        <source>a transaction before synchronisation</source>
        <translation>同步之前收到事务</translation>
    </message>
    <message>
        <source>a transaction that the log already passed</source>
        <translation>收到日志已经越过的事务</translation>
    </message>
    <message>
        <source>COMMIT before synchronisation</source>
        <translation>同步之前收到 COMMIT</translation>
    </message>
    <message>
        <source>COMMIT before UPTODATE</source>
        <translation>UPTODATE 之前收到 COMMIT</translation>
    </message>
    <message>
        <source>COMMIT of something else than the next proposal</source>
        <translation>COMMIT 的不是下一个提议</translation>
    </message>
    <message>
        <source>%1 from a leader</source>
        <translation>来自领导者的 %1</translation>
    </message>
    <message>
        <source>%1 out of turn</source>
        <translation>不合时机的 %1</translation>
    </message>
    <message>
        <source>the client closed</source>
        <translation>客户端已关闭</translation>
    </message>
    <message>
        <source>the server stopped serving</source>
        <translation>服务器停止服务</translation>
    </message>
    <message>
        <source>the session ended</source>
        <translation>会话已结束</translation>
    </message>
    <message>
        <source>a frame of impossible length</source>
        <translation>帧长度不合法</translation>
    </message>
    <message>
        <source>not serving yet</source>
        <translation>尚未开始服务</translation>
    </message>
    <message>
        <source>the session came back on another connection</source>
        <translation>会话已改用另一连接</translation>
    </message>
    <message>
        <source>the session has expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>the server is no longer read-only</source>
        <translation>服务器不再只读</translation>
    </message>
    <message>
        <source>the client does not agree to a read-only server</source>
        <translation>客户端不接受只读服务器</translation>
    </message>
    <message>
        <source>a session of the ensemble, and there is no leader to ask about it</source>
        <translation>会话属于整个集群，而没有领导者可供查询</translation>
    </message>
    <message>
        <source>the local session expired</source>
        <translation>本地会话已过期</translation>
    </message>
    <message>
        <source>authentication failed</source>
        <translation>认证失败</translation>
    </message>
    <message>
        <source>an opcode that ZooKeeper does not have</source>
        <translation>ZooKeeper 没有的操作码</translation>
    </message>
    <message>
        <source>the session moved to another server</source>
        <translation>会话已移到另一台服务器</translation>
    </message>
    <message>
        <source>four-letter word %1</source>
        <translation>四字命令 %1</translation>
    </message>
    <message>
        <source>the client has seen %1, this server has not</source>
        <translation>客户端已见过 %1，本服务器还没有</translation>
    </message>
    <message>
        <source>a request that cannot be read: %1</source>
        <translation>无法读取的请求：%1</translation>
    </message>
    <message>
        <source>its disk cannot be read</source>
        <translation>磁盘无法读取</translation>
    </message>
    <message>
        <source>loses power between two file operations</source>
        <translation>在两次文件操作之间断电</translation>
    </message>
    <message>
        <source>dies between two file operations</source>
        <translation>在两次文件操作之间崩溃</translation>
    </message>
    <message>
        <source>its disk fails: no space left on device</source>
        <translation>磁盘出错：设备空间不足</translation>
    </message>
    <message>
        <source>its disk fails: too many open files</source>
        <translation>磁盘出错：打开的文件过多</translation>
    </message>
    <message>
        <source>its disk fails: input/output error</source>
        <translation>磁盘出错：输入/输出错误</translation>
    </message>
    <message>
        <source>outside the model: a disk lost what it had synced</source>
        <translation>超出模型：磁盘丢失了已 sync 的内容</translation>
    </message>
    <message>
        <source>new and empty</source>
        <translation>全新空盘</translation>
    </message>
    <message>
        <source>%1 is gone</source>
        <translation>%1 已消失</translation>
    </message>
    <message>
        <source>a bit of %1 at byte %2 changed</source>
        <translation>%1 的字节 %2 处有一位翻转</translation>
    </message>
    <message>
        <source>the last record of %1 looks cut off</source>
        <translation>%1 的最后一条记录看似被截断</translation>
    </message>
    <message>
        <source>%1 holds what was meant for elsewhere at byte %2</source>
        <translation>%1 的字节 %2 处写有本属别处的内容</translation>
    </message>
    <message>
        <source>%1 holds noise at byte %2</source>
        <translation>%1 的字节 %2 处是乱码</translation>
    </message>
    <message>
        <source>that of node %1</source>
        <translation>换成节点 %1 的磁盘</translation>
    </message>
    <message>
        <source>a voter stands in no group</source>
        <translation>有投票节点不在任何组中</translation>
    </message>
    <message>
        <source>no voter has a weight</source>
        <translation>没有一个投票节点有权重</translation>
    </message>
    <message>
        <source>there is a weight for %1, which is no voter</source>
        <translation>为 %1 设了权重，但它不是投票节点</translation>
    </message>
    <message>
        <source>%1 stands in a group and is no voter</source>
        <translation>%1 在某个组中，但它不是投票节点</translation>
    </message>
    <message>
        <source>%1 stands in two groups</source>
        <translation>%1 同时在两个组中</translation>
    </message>
    <message>
        <source>outside the model: messages of a live connection were lost</source>
        <translation>超出模型：存活连接上的消息丢失</translation>
    </message>
    <message>
        <source>outside the model: messages of a live connection came twice</source>
        <translation>超出模型：存活连接上的消息重复到达</translation>
    </message>
    <message>
        <source>a follower has data, and this ensemble has none</source>
        <translation>有跟随者持有数据，而本集群没有数据</translation>
    </message>
    <message>
        <source>a voter of the next configuration has a more recent history</source>
        <translation>下一配置中有投票节点的历史更新</translation>
    </message>
    <message>
        <source>the new configuration does without this leader</source>
        <translation>新配置中不再有这个领导者</translation>
    </message>
    <message>
        <source>the configuration has changed</source>
        <translation>配置已改变</translation>
    </message>
    <message>
        <source>this server holds other data than the leader: it asks for the leader&apos;s</source>
        <translation>本服务器的数据与领导者不同：它向领导者索取数据</translation>
    </message>
    <message>
        <source>the leader belongs to another ensemble</source>
        <translation>领导者属于另一集群</translation>
    </message>
    <message>
        <source>the leader has begun no epoch as late as this server&apos;s disk</source>
        <translation>领导者尚未开始过与本服务器磁盘上同样晚的纪元</translation>
    </message>
    <message>
        <source>DIFF in place of a SNAP</source>
        <translation>应为 SNAP，却收到 DIFF</translation>
    </message>
    <message>
        <source>a configuration that cannot be read here</source>
        <translation>此处无法读取的配置</translation>
    </message>
    <message>
        <source>server %1 has data, and this ensemble has none: that server must lead</source>
        <translation>服务器 %1 有数据，而本集群没有：必须由它担任领导者</translation>
    </message>
    <message>
        <source>server %1 belongs to another ensemble: its votes do not count here</source>
        <translation>服务器 %1 属于另一集群：它的投票在此无效</translation>
    </message>
    <message>
        <source>killed %1</source>
        <translation>已使 %1 崩溃</translation>
    </message>
    <message>
        <source>restarted %1</source>
        <translation>已重启 %1</translation>
    </message>
    <message>
        <source>froze %1</source>
        <translation>已冻结 %1</translation>
    </message>
    <message>
        <source>thawed %1</source>
        <translation>已解冻 %1</translation>
    </message>
    <message>
        <source>powered off %1</source>
        <translation>已断电 %1</translation>
    </message>
    <message>
        <source>no longer slow: %1</source>
        <translation>不再变慢：%1</translation>
    </message>
    <message>
        <source>slow: the disk of %1</source>
        <translation>变慢：%1 的磁盘</translation>
    </message>
    <message>
        <source>slow: %1</source>
        <translation>变慢：%1</translation>
    </message>
    <message>
        <source>set the clock of %1</source>
        <translation>已设置 %1 的时钟</translation>
    </message>
    <message>
        <source>fired at %1</source>
        <translation>已在 %1 触发</translation>
    </message>
    <message>
        <source>holding the timers of %1</source>
        <translation>暂停 %1 的定时器</translation>
    </message>
    <message>
        <source>released the timers of %1</source>
        <translation>已放行 %1 的定时器</translation>
    </message>
    <message>
        <source>full: the disk of %1</source>
        <translation>已满：%1 的磁盘</translation>
    </message>
    <message>
        <source>out of files: %1</source>
        <translation>文件数耗尽：%1</translation>
    </message>
    <message>
        <source>short writes: the disk of %1</source>
        <translation>短写：%1 的磁盘</translation>
    </message>
    <message>
        <source>failing: the disk of %1</source>
        <translation>故障：%1 的磁盘</translation>
    </message>
    <message>
        <source>lying: the disk of %1</source>
        <translation>谎报：%1 的磁盘</translation>
    </message>
    <message>
        <source>ok: the disk of %1</source>
        <translation>正常：%1 的磁盘</translation>
    </message>
    <message>
        <source>held: the disk of %1</source>
        <translation>刷盘已暂停：%1</translation>
    </message>
    <message>
        <source>synced %1</source>
        <translation>已刷盘：%1</translation>
    </message>
    <message>
        <source>will die at its disk: %1</source>
        <translation>将在写盘时崩溃：%1</translation>
    </message>
    <message>
        <source>damaged: the disk of %1</source>
        <translation>已损坏：%1 的磁盘</translation>
    </message>
    <message>
        <source>swapped: the disks of %1 and %2</source>
        <translation>已互换：%1 与 %2 的磁盘</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>healed</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>healed 1 direction</source>
        <translation>已恢复 1 个方向</translation>
    </message>
    <message>
        <source>healed %1 directions</source>
        <translation>已恢复 %1 个方向</translation>
    </message>
    <message>
        <source>holding</source>
        <translation>拦截</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已放行</translation>
    </message>
    <message>
        <source>delivered 1 message</source>
        <translation>已投递 1 条消息</translation>
    </message>
    <message>
        <source>delivered %1 messages</source>
        <translation>已投递 %1 条消息</translation>
    </message>
    <message>
        <source>dropped 1 message</source>
        <translation>已丢弃 1 条消息</translation>
    </message>
    <message>
        <source>dropped %1 messages</source>
        <translation>已丢弃 %1 条消息</translation>
    </message>
    <message>
        <source>sent again: 1 message</source>
        <translation>再次发送：1 条消息</translation>
    </message>
    <message>
        <source>sent again: %1 messages</source>
        <translation>再次发送：%1 条消息</translation>
    </message>
    <message>
        <source>delayed</source>
        <translation>已延迟</translation>
    </message>
    <message>
        <source>no longer delayed</source>
        <translation>不再延迟</translation>
    </message>
    <message>
        <source>clogged</source>
        <translation>已堵塞</translation>
    </message>
    <message>
        <source>reset</source>
        <translation>已重置</translation>
    </message>
    <message>
        <source>will be reset</source>
        <translation>将被重置</translation>
    </message>
    <message>
        <source>started client %1</source>
        <translation>已启动客户端 %1</translation>
    </message>
    <message>
        <source>asked</source>
        <translation>已请求</translation>
    </message>
    <message>
        <source>opened</source>
        <translation>已打开</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>已关闭</translation>
    </message>
    <message>
        <source>there is no node %1</source>
        <translation>没有节点 %1</translation>
    </message>
    <message>
        <source>there is no leader now</source>
        <translation>现在没有领导者</translation>
    </message>
    <message>
        <source>there is no follower now</source>
        <translation>现在没有跟随者</translation>
    </message>
    <message>
        <source>there is no observer now</source>
        <translation>现在没有观察者</translation>
    </message>
    <message>
        <source>no node is left</source>
        <translation>没有剩下任何节点</translation>
    </message>
    <message>
        <source>no node to act on: each %1</source>
        <translation>没有可操作的节点：每个都%1</translation>
    </message>
    <message>
        <source>is already dead</source>
        <translation>已经崩溃</translation>
    </message>
    <message>
        <source>is alive</source>
        <translation>在运行</translation>
    </message>
    <message>
        <source>is alive or cannot start from its disk</source>
        <translation>在运行，或者无法从它的磁盘启动</translation>
    </message>
    <message>
        <source>is alive or has nothing to damage</source>
        <translation>在运行，或者没有可以损坏的内容</translation>
    </message>
    <message>
        <source>is dead</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>is dead or already frozen</source>
        <translation>已崩溃或已冻结</translation>
    </message>
    <message>
        <source>is not frozen</source>
        <translation>没有冻结</translation>
    </message>
    <message>
        <source>is not slow</source>
        <translation>并不慢</translation>
    </message>
    <message>
        <source>has a disk without faults</source>
        <translation>的磁盘没有故障</translation>
    </message>
    <message>
        <source>has no sync that waits to be told</source>
        <translation>没有等待放行的刷盘</translation>
    </message>
    <message>
        <source>has no such timer now</source>
        <translation>现在没有这个定时器</translation>
    </message>
    <message>
        <source>has its timers held already</source>
        <translation>的定时器已暂停</translation>
    </message>
    <message>
        <source>has no timers held</source>
        <translation>没有暂停的定时器</translation>
    </message>
    <message>
        <source>node %1 is dead</source>
        <translation>节点 %1 已崩溃</translation>
    </message>
    <message>
        <source>%1 cannot start from its disk: %2</source>
        <translation>%1 无法从磁盘启动：%2</translation>
    </message>
    <message>
        <source>two different nodes swap disks</source>
        <translation>互换磁盘需要两个不同的节点</translation>
    </message>
    <message>
        <source>a link needs two different nodes</source>
        <translation>链路需要两个不同的节点</translation>
    </message>
    <message>
        <source>already cut</source>
        <translation>已经切断</translation>
    </message>
    <message>
        <source>not cut</source>
        <translation>没有切断</translation>
    </message>
    <message>
        <source>held already</source>
        <translation>已经拦截</translation>
    </message>
    <message>
        <source>there is no such hold</source>
        <translation>没有这样的拦截</translation>
    </message>
    <message>
        <source>nothing is held</source>
        <translation>没有被拦截的消息</translation>
    </message>
    <message>
        <source>no such message is the first to wait in its connection</source>
        <translation>没有这样的消息排在其连接的最前</translation>
    </message>
    <message>
        <source>no such message is under way</source>
        <translation>没有这样的消息在途</translation>
    </message>
    <message>
        <source>there is no connection to reset</source>
        <translation>没有可重置的连接</translation>
    </message>
    <message>
        <source>there is no client %1</source>
        <translation>没有客户端 %1</translation>
    </message>
    <message>
        <source>client %1 is not connected</source>
        <translation>客户端 %1 没有连接</translation>
    </message>
    <message>
        <source>client %1 has closed its session</source>
        <translation>客户端 %1 已关闭会话</translation>
    </message>
    <message>
        <source>that connection number is in use</source>
        <translation>该连接号已被使用</translation>
    </message>
    <message>
        <source>there is no such connection</source>
        <translation>没有这样的连接</translation>
    </message>
    <message>
        <source>the saved run is being repeated: wait until it stands where it was saved</source>
        <translation>正在重放保存的运行：请等到它回到保存时的位置</translation>
    </message>
    <message>
        <source>the Local world can make a disk full, failing, slow, out of files or ok, and wipe it, and cannot do this to one</source>
        <translation>本机世界可以使磁盘变满、失败、变慢、无法新建文件或恢复正常，也可以清空磁盘，但做不到这一点</translation>
    </message>
    <message>
        <source>the Local world delays exactly, not by a distribution</source>
        <translation>本机世界按固定时间延迟，不按分布延迟</translation>
    </message>
    <message>
        <source>the Local world resets at once, not after so many messages</source>
        <translation>本机世界立即重置，不能等若干条消息之后再重置</translation>
    </message>
    <message>
        <source>the ensemble does not run</source>
        <translation>集群未在运行</translation>
    </message>
    <message>
        <source>server %1 has ended: %2; its log is %3</source>
        <translation>服务器 %1 已结束：%2；其日志为 %3</translation>
    </message>
    <message>
        <source>server %1 does not start: %2</source>
        <translation>服务器 %1 无法启动：%2</translation>
    </message>
    <message>
        <source>what server %1 tells cannot be read: %2</source>
        <translation>无法读取服务器 %1 所述内容：%2</translation>
    </message>
    <message>
        <source>not judged: the disks hold more than this trace can tell of</source>
        <translation>未作判断：磁盘上的内容超出此记录所能说明的范围</translation>
    </message>
    <message>
        <source>the Local world cannot do this: it can kill, restart, freeze, thaw, cut, heal, delay and reset, break disks, and run clients</source>
        <translation>本机世界做不到这一点：它可以使节点崩溃、重启、冻结、解冻、切断、恢复、延迟和重置，可使磁盘出错，也可运行客户端</translation>
    </message>
    <message>
        <source>the Local world resets a client at once, not after so many bytes</source>
        <translation>本机世界立即重置客户端，不能等若干字节之后再重置</translation>
    </message>
    <message>
        <source>data of servers that others have configured are not wiped from here</source>
        <translation>由他人配置的服务器，其数据不在此清除</translation>
    </message>
    <message>
        <source>it was ended from here</source>
        <translation>已从此处结束</translation>
    </message>
    <message>
        <source>the process that keeps the servers has ended</source>
        <translation>维持服务器的进程已结束</translation>
    </message>
    <message>
        <source>the process that is to keep the servers does not answer</source>
        <translation>应维持服务器的进程没有响应</translation>
    </message>
    <message>
        <source>another version of this program keeps the servers</source>
        <translation>服务器由本程序的另一版本维持</translation>
    </message>
    <message>
        <source>what it says cannot be understood</source>
        <translation>无法理解它的消息</translation>
    </message>
    <message>
        <source>the ensemble that runs in %1 has other members</source>
        <translation>在 %1 中运行的集群成员不同</translation>
    </message>
    <message>
        <source>its trace cannot be kept: %1</source>
        <translation>无法保留其记录：%1</translation>
    </message>
    <message>
        <source>the servers cannot be kept: there is no folder that is this user&apos;s alone</source>
        <translation>无法维持服务器：没有仅属于此用户的文件夹</translation>
    </message>
    <message>
        <source>the servers in %1 are kept running already</source>
        <translation>%1 中的服务器已在保持运行</translation>
    </message>
    <message>
        <source>it has told more than %1 MiB: what it does from here on is not shown</source>
        <translation>其记录已超过 %1 MiB：此后的活动不再显示</translation>
    </message>
    <message>
        <source>the process that keeps the servers is silent: it may be frozen</source>
        <translation>维持服务器运行的进程没有响应：它可能已被冻结</translation>
    </message>
    <message>
        <source>%1 has not carried it out yet</source>
        <translation>%1 尚未执行</translation>
    </message>
    <message>
        <source>client %1 runs already</source>
        <translation>客户端 %1 已经在运行</translation>
    </message>
    <message>
        <source>named %1</source>
        <translation>已命名为 %1</translation>
    </message>
    <message>
        <source>there is another client %1 already</source>
        <translation>已有另一个客户端 %1</translation>
    </message>
    <message>
        <source>an outside client is reset at once, not after so many bytes</source>
        <translation>外部客户端只能立即断开，不能在若干字节之后</translation>
    </message>
    <message>
        <source>nothing is pending</source>
        <translation>没有待处理的事件</translation>
    </message>
    <message>
        <source>conn is reserved for outside clients: connect one to a port</source>
        <translation>conn 专用于外部客户端：请将其连接到端口</translation>
    </message>
    <message>
        <source>paused: 1 outside connection waits until the Lab runs on</source>
        <translation>已暂停：1 个外部连接等待实验室继续运行</translation>
    </message>
    <message>
        <source>paused: %1 outside connections wait until the Lab runs on</source>
        <translation>已暂停：%1 个外部连接等待实验室继续运行</translation>
    </message>
    <message>
        <source>port %1 is in use: clients connect to 127.0.0.1:%2 to %3 instead</source>
        <translation>端口 %1 已被占用：客户端改连 127.0.0.1:%2 至 %3</translation>
    </message>
    <message>
        <source>the client left in the middle of a frame</source>
        <translation>客户端在一帧中途离开</translation>
    </message>
    <message>
        <source>no connect request within %1 s</source>
        <translation>%1 秒内没有连接请求</translation>
    </message>
    <message>
        <source>silent for its timeout of %1 ms</source>
        <translation>沉默已达其超时 %1 ms</translation>
    </message>
    <message>
        <source>impossible frame length</source>
        <translation>帧长度不合法</translation>
    </message>
    <message>
        <source>not a connect request: it begins with length %1</source>
        <translation>不是连接请求：开头的长度为 %1</translation>
    </message>
    <message>
        <source>a frame of %1 bytes is too short for a request</source>
        <translation>%1 字节的帧太短，容不下一个请求</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>slow: messages in flight</source>
        <translation>慢放：有消息在传输</translation>
    </message>
    <message>
        <source>no message is under way</source>
        <translation>没有消息在传输</translation>
    </message>
    <message>
        <source>that moment is over</source>
        <translation>该时刻已经过去</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>第 %1 列</translation>
    </message>
    <message>
        <source>expected %1, found the end of the line</source>
        <translation>此处应为%1，命令却到此为止</translation>
    </message>
    <message>
        <source>expected %1, found %2</source>
        <translation>此处应为%1，实际是 %2</translation>
    </message>
    <message>
        <source>the quote is never closed</source>
        <translation>引号没有闭合</translation>
    </message>
    <message>
        <source>a command</source>
        <translation>一条命令</translation>
    </message>
    <message>
        <source>the end of the command</source>
        <translation>命令结尾</translation>
    </message>
    <message>
        <source>a flag</source>
        <translation>一个选项</translation>
    </message>
    <message>
        <source>a link such as 1-&gt;2 or 1&lt;-&gt;2</source>
        <translation>链路，例如 1-&gt;2 或 1&lt;-&gt;2</translation>
    </message>
    <message>
        <source>a link such as 1-&gt;2, or a kind of message such as PROPOSAL</source>
        <translation>链路（例如 1-&gt;2）或消息类型（例如 PROPOSAL）</translation>
    </message>
    <message>
        <source>a link such as 1-&gt;2, or a kind of message</source>
        <translation>链路（例如 1-&gt;2）或消息类型</translation>
    </message>
    <message>
        <source>a link such as 1-&gt;2, or all</source>
        <translation>链路（例如 1-&gt;2）或 all</translation>
    </message>
    <message>
        <source>a link such as 1&lt;-&gt;2, or client</source>
        <translation>链路（例如 1&lt;-&gt;2）或 client</translation>
    </message>
    <message>
        <source>a link such as 1-&gt;2</source>
        <translation>链路，例如 1-&gt;2</translation>
    </message>
    <message>
        <source>a node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>a node: a number, leader, followers, all or a bound name</source>
        <translation>节点：编号、leader、followers、all 或已绑定的名称</translation>
    </message>
    <message>
        <source>a node (1 to 63, leader, followers, follower, observers, minority, majority, all or a bound name)</source>
        <translation>节点（1 至 63、leader、followers、follower、observers、minority、majority、all 或已绑定的名称）</translation>
    </message>
    <message>
        <source>the nodes to leave out</source>
        <translation>要排除的节点</translation>
    </message>
    <message>
        <source>the number of a node</source>
        <translation>节点编号</translation>
    </message>
    <message>
        <source>a number of bytes</source>
        <translation>字节数</translation>
    </message>
    <message>
        <source>a number of messages</source>
        <translation>消息数</translation>
    </message>
    <message>
        <source>a number of thousandths</source>
        <translation>千分比</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>一个数</translation>
    </message>
    <message>
        <source>a path below /</source>
        <translation>/ 之下的路径</translation>
    </message>
    <message>
        <source>a path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>a version</source>
        <translation>版本号</translation>
    </message>
    <message>
        <source>bytes in hex</source>
        <translation>十六进制字节</translation>
    </message>
    <message>
        <source>data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>毫秒数</translation>
    </message>
    <message>
        <source>the name of a client</source>
        <translation>客户端名称</translation>
    </message>
    <message>
        <source>a client name of letters, digits, _ and -</source>
        <translation>由字母、数字、_ 和 - 组成的客户端名称</translation>
    </message>
    <message>
        <source>the name of a timer such as finalizeWait</source>
        <translation>定时器名称，例如 finalizeWait</translation>
    </message>
    <message>
        <source>the number of a connection</source>
        <translation>连接编号</translation>
    </message>
    <message>
        <source>sent= and a record&apos;s number</source>
        <translation>sent= 加记录编号</translation>
    </message>
    <message>
        <source>the end of a connection cannot be lost, found %1</source>
        <translation>连接的结束不会丢失，实际是 %1</translation>
    </message>
    <message>
        <source>the end of a connection comes once, found %1</source>
        <translation>连接的结束只来一次，实际是 %1</translation>
    </message>
    <message>
        <source>expected one of the escapes %1</source>
        <translation>此处应为以下转义之一：%1</translation>
    </message>
    <message>
        <source>-e, -s, -c or -t</source>
        <translation>-e、-s、-c 或 -t</translation>
    </message>
    <message>
        <source>-e or -s</source>
        <translation>-e 或 -s</translation>
    </message>
    <message>
        <source>0 to 1000000</source>
        <translation>0 至 1000000</translation>
    </message>
    <message>
        <source>0 to 1048576</source>
        <translation>0 至 1048576</translation>
    </message>
    <message>
        <source>500 to 2000</source>
        <translation>500 至 2000</translation>
    </message>
    <message>
        <source>a time such as 200ms</source>
        <translation>时间，例如 200ms</translation>
    </message>
    <message>
        <source>a time such as 200ms or 3s</source>
        <translation>时间，例如 200ms 或 3s</translation>
    </message>
    <message>
        <source>a time such as 3s or -3s</source>
        <translation>时间，例如 3s 或 -3s</translation>
    </message>
    <message>
        <source>an ACL such as world:anyone:r</source>
        <translation>ACL，例如 world:anyone:r</translation>
    </message>
    <message>
        <source>an ACL such as world:anyone:r or auth::cdrwa</source>
        <translation>ACL，例如 world:anyone:r 或 auth::cdrwa</translation>
    </message>
    <message>
        <source>zxid=, path= or sent=</source>
        <translation>zxid=、path= 或 sent=</translation>
    </message>
    <message>
        <source>zxid=EPOCH:COUNTER or path=/...</source>
        <translation>zxid=EPOCH:COUNTER 或 path=/...</translation>
    </message>
    <message>
        <source>exp or pareto</source>
        <translation>exp 或 pareto</translation>
    </message>
    <message>
        <source>open, send or close</source>
        <translation>open、send 或 close</translation>
    </message>
    <message>
        <source>full, nofiles, failing, short, lying, ok, slow, hold, sync, crash, poweroff, rot, garbage, misdirected, vanish, tail, wipe or swap</source>
        <translation>full、nofiles、failing、short、lying、ok、slow、hold、sync、crash、poweroff、rot、garbage、misdirected、vanish、tail、wipe 或 swap</translation>
    </message>
    <message>
        <source>create, set, delete, get, exists, ls, sync, close, multi, setacl, getacl, auth, addwatch or removewatches</source>
        <translation>create、set、delete、get、exists、ls、sync、close、multi、setacl、getacl、auth、addwatch 或 removewatches</translation>
    </message>
    <message>
        <source>create, set, delete or check</source>
        <translation>create、set、delete 或 check</translation>
    </message>
    <message>
        <source>%1 #%2: %3</source>
        <translation>%1 #%2：%3</translation>
    </message>
    <message>
        <source>connection loss, outcome unknown</source>
        <translation>连接丢失，结果未知</translation>
    </message>
    <message>
        <source>refused, it was never sent</source>
        <translation>被拒绝，从未发出</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>has no file to lose</source>
        <translation>没有可丢失的文件</translation>
    </message>
    <message>
        <source>has no file to damage</source>
        <translation>没有可损坏的文件</translation>
    </message>
    <message>
        <source>has no log to rot</source>
        <translation>没有可损坏的日志</translation>
    </message>
    <message>
        <source>has no record to lose</source>
        <translation>没有可丢失的记录</translation>
    </message>
    <message>
        <source>has no record %1 in its log</source>
        <translation>的日志中没有记录 %1</translation>
    </message>
    <message>
        <source>no such fault</source>
        <translation>没有这样的故障</translation>
    </message>
    <message>
        <source>port %1 is in use; no block above it is free</source>
        <translation>端口 %1 已被占用；其上没有空闲的端口段</translation>
    </message>
    <message>
        <source>port %1 is in use; the next free block is %2 to %3 (--client-port %4)</source>
        <translation>端口 %1 已被占用；下一个空闲端口段是 %2 至 %3（--client-port %4）</translation>
    </message>
    <message>
        <source>%1: no outside client can connect</source>
        <translation>%1：外部客户端无法连接</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>%1: port %2 of server %3 is in use</source>
        <translation>%1：服务器 %3 的端口 %2 已被占用</translation>
    </message>
    <message>
        <source>no %1 ports from %2 to %3 are free for the servers themselves</source>
        <translation>从 %2 到 %3 没有 %1 个空闲端口可供服务器自身使用</translation>
    </message>
    <message>
        <source>the servers cannot be kept: %1: %2</source>
        <translation>无法维持服务器：%1：%2</translation>
    </message>
    <message>
        <source>waits until the sentence can be read</source>
        <translation>等待读完这句解说</translation>
    </message>
    <message>
        <source>no longer clogged</source>
        <translation>不再堵塞</translation>
    </message>
    <message>
        <source>client port %1 leaves no room below 65536 for %2 nodes</source>
        <translation>客户端端口 %1 与 65536 之间容不下 %2 个节点的端口</translation>
    </message>
    <message>
        <source>a scenario has at most %1 MiB</source>
        <translation>场景文件最多 %1 MiB</translation>
    </message>
    <message>
        <source>not clogged</source>
        <translation>未堵塞</translation>
    </message>
    <message>
        <source>%1 is chosen in ballot %2, and %3 was chosen before</source>
        <translation>%1 在编号 %2 中被选定，而之前已经选定了 %3</translation>
    </message>
    <message>
        <source>%1 is chosen, and no client has handed it over</source>
        <translation>%1 被选定了，却没有客户端提出过它</translation>
    </message>
    <message>
        <source>%1 promises ballot %2 after ballot %3</source>
        <translation>%1 承诺了编号 %3 之后，又承诺编号 %2</translation>
    </message>
    <message>
        <source>%1 accepts in ballot %2 after it promised ballot %3</source>
        <translation>%1 承诺了编号 %3 之后，又在编号 %2 中接受</translation>
    </message>
    <message>
        <source>ballot %1 has two values: %2 and %3</source>
        <translation>编号 %1 有两个值：%2 和 %3</translation>
    </message>
    <message>
        <source>%1 proposes %2 in ballot %3, and no quorum of its promises allows that value</source>
        <translation>%1 在编号 %3 中提议 %2，而没有任何达到法定人数的承诺允许这个值</translation>
    </message>
    <message>
        <source>%1 reports ballot %2 in a promise, and has accepted in ballot %3</source>
        <translation>%1 在承诺中报告编号 %2，实际上在编号 %3 中接受过</translation>
    </message>
    <message>
        <source>%1 learns %2 after %3</source>
        <translation>%1 学到 %3 之后又学到 %2</translation>
    </message>
    <message>
        <source>%1 learns %2, which is not chosen</source>
        <translation>%1 学到 %2，而它没有被选定</translation>
    </message>
    <message>
        <source>%1 promises ballot %2 as if it knew what it has accepted, and its disk cannot tell</source>
        <translation>%1 承诺编号 %2 时好像知道自己接受过什么，而它的磁盘已经读不出来</translation>
    </message>
    <message>
        <source>%1 has proposed alone and undisturbed for %2, and does not know what is chosen</source>
        <translation>%1 独自提议、不受干扰已有 %2，仍不知道选定了什么</translation>
    </message>
    <message>
        <source>a value of 1 to 100 bytes</source>
        <translation>1 到 100 字节的值</translation>
    </message>
    <message>
        <source>has a value to propose: %1</source>
        <translation>得到了要提议的值：%1</translation>
    </message>
    <message>
        <source>outside the model: a disk lost what its node had promised or accepted</source>
        <translation>超出模型：磁盘丢失了节点承诺过或接受过的内容</translation>
    </message>
    <message>
        <source>file operations until the process dies: %1</source>
        <translation>进程终止前的文件操作次数：%1</translation>
    </message>
    <message>
        <source>file operations until the power fails: %1</source>
        <translation>断电前的文件操作次数：%1</translation>
    </message>
    <message>
        <source>%1 tells of ballot %2 before its disk holds it</source>
        <translation>%1 在磁盘写下编号 %2 之前就告诉了别人</translation>
    </message>
    <message>
        <source>%1 reports %2 of ballot %3 in a promise, and has never accepted it</source>
        <translation>%1 在承诺中报告了编号 %3 的 %2，却从未接受过它</translation>
    </message>
    <message>
        <source>kill, restart, freeze, thaw, poweroff, slow, skew, drift, cut, heal, hold, release, deliver, drop, duplicate, delay, clog, reset, disk, fire, propose, conn, client, name or recipe</source>
        <translation>kill、restart、freeze、thaw、poweroff、slow、skew、drift、cut、heal、hold、release、deliver、drop、duplicate、delay、clog、reset、disk、fire、propose、conn、client、name 或 recipe</translation>
    </message>
    <message>
        <source>clients=1 to clients=100, wake=next, wake=all, fence=on or fence=off</source>
        <translation>clients=1 至 clients=100、wake=next、wake=all、fence=on 或 fence=off</translation>
    </message>
    <message>
        <source>killed client %1</source>
        <translation>已使客户端 %1 崩溃</translation>
    </message>
    <message>
        <source>froze client %1</source>
        <translation>已冻结客户端 %1</translation>
    </message>
    <message>
        <source>thawed client %1</source>
        <translation>已解冻客户端 %1</translation>
    </message>
    <message>
        <source>client %1 gives the lock back</source>
        <translation>客户端 %1 交还锁</translation>
    </message>
    <message>
        <source>client %1 is dead</source>
        <translation>客户端 %1 已崩溃</translation>
    </message>
    <message>
        <source>client %1 is frozen</source>
        <translation>客户端 %1 已冻结</translation>
    </message>
    <message>
        <source>client %1 is not frozen</source>
        <translation>客户端 %1 未冻结</translation>
    </message>
    <message>
        <source>that is so already</source>
        <translation>已经如此</translation>
    </message>
    <message>
        <source>no client of this program holds a lock now</source>
        <translation>现在没有本程序的客户端持有锁</translation>
    </message>
    <message>
        <source>node %1 shows %2 of %3, after it has shown the newer %4</source>
        <translation>节点 %1 显示 %3 的版本 %2，而它此前已显示过更新的 %4</translation>
    </message>
    <message>
        <source>node %1 confirms %2 of %3, and has neither that nor a newer version on disk</source>
        <translation>节点 %1 确认了 %3 的版本 %2，但磁盘上既没有它，也没有更新的版本</translation>
    </message>
    <message>
        <source>%1 is back at node %2 as %3, and was deleted later, by %4</source>
        <translation>%1 以版本 %3 重新出现在节点 %2 上，而它已被更晚的 %4 删除</translation>
    </message>
    <message>
        <source>node %1 answers %2 of session %3 with ok, and does not have it on disk</source>
        <translation>节点 %1 对会话 %3 的 %2 回答成功，但磁盘上没有这次写入</translation>
    </message>
    <message>
        <source>node %1 starts with other znodes on its disk than it had there</source>
        <translation>节点 %1 启动时，磁盘上的 znode 与之前的不同</translation>
    </message>
    <message>
        <source>node %1 answers a read of %2 with something else than its newest version, %3</source>
        <translation>节点 %1 对 %2 的读取没有返回其最新版本 %3</translation>
    </message>
    <message>
        <source>nothing disturbs the servers since %1, and %2 later node %3 holds other data than node %4</source>
        <translation>自 %1 起没有任何干扰，而 %2 之后节点 %3 的数据仍与节点 %4 不同</translation>
    </message>
    <message>
        <source>nothing disturbs node %1, and it has not answered what it was asked at %2</source>
        <translation>节点 %1 未受任何干扰，却没有回答在 %2 收到的请求</translation>
    </message>
    <message>
        <source>only PROPOSAL, INFORM and WRITE tell a path</source>
        <translation>只有 PROPOSAL、INFORM 和 WRITE 带有路径</translation>
    </message>
    <message>
        <source>an AP store has no ephemeral znodes: no server knows for all whether a client is still there</source>
        <translation>AP 存储没有临时 znode：没有哪台服务器能替所有服务器判断客户端是否还在</translation>
    </message>
    <message>
        <source>an AP store numbers no znodes: both sides of a cut would give the same number</source>
        <translation>AP 存储不给 znode 编号：分区两侧会给出相同的编号</translation>
    </message>
    <message>
        <source>an AP store ends no znode by itself: another server may just have written to it</source>
        <translation>AP 存储不会自行删除 znode：另一台服务器可能刚刚写过它</translation>
    </message>
    <message>
        <source>an AP store compares no versions: on each side of a cut a client could find the one that it expects</source>
        <translation>AP 存储不比较版本：在分区的每一侧，客户端都可能看到它所期望的版本</translation>
    </message>
    <message>
        <source>an AP store changes no znodes together: each of them reaches the other servers on its own</source>
        <translation>AP 存储不能同时修改多个 znode：每个修改都各自到达其他服务器</translation>
    </message>
    <message>
        <source>an AP store has no sync: no server knows the newest state</source>
        <translation>AP 存储没有 sync：没有哪台服务器知道最新状态</translation>
    </message>
    <message>
        <source>an AP store has no watches: its servers see changes in different orders, and miss some</source>
        <translation>AP 存储没有监听：各服务器看到变化的次序不同，也会漏掉一些</translation>
    </message>
    <message>
        <source>an AP store has no access lists: an old copy would let in who has been shut out</source>
        <translation>AP 存储没有访问控制列表：旧副本会放行已被拒绝的人</translation>
    </message>
    <message>
        <source>an AP store serves create, set, get, exists, delete and the names of children alone</source>
        <translation>AP 存储只支持创建、写入、读取、检查存在、删除和列出子节点名称</translation>
    </message>
    <message>
        <source>outside the model: a disk lost znodes that its server had written</source>
        <translation>超出模型：磁盘丢失了其服务器写入过的 znode</translation>
    </message>
    <message>
        <source>client NAME, or session ID</source>
        <translation>client 名称，或 session 编号</translation>
    </message>
    <message>
        <source>the id of a session, such as 0x100001640c40000</source>
        <translation>会话编号，例如 0x100001640c40000</translation>
    </message>
    <message>
        <source>the leader ends the session</source>
        <translation>领导者结束该会话</translation>
    </message>
    <message>
        <source>client %1 has no session</source>
        <translation>客户端 %1 没有会话</translation>
    </message>
    <message>
        <source>there is no session %1</source>
        <translation>没有会话 %1</translation>
    </message>
    <message>
        <source>one transaction has too many events for its watches</source>
        <translation>一个事务为其监听产生了过多事件</translation>
    </message>
    <message>
        <source>%1 of node %2 reaches node %3, and something that was sent before it on the same connection was lost</source>
        <translation>节点 %2 的 %1 到达节点 %3，而同一连接上在它之前发送的消息已丢失</translation>
    </message>
    <message>
        <source>a factor from 2 to 1000</source>
        <translation>倍数，2 至 1000</translation>
    </message>
    <message>
        <source>takes no value: it is dead, frozen, or no proposer</source>
        <translation>不能接收值：它已崩溃、已冻结，或者不是提议者</translation>
    </message>
    <message>
        <source>%1 belongs to %2, and this ensemble runs %3</source>
        <translation>%1 属于 %2，而此集群运行的是 %3</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>the AP store</source>
        <translation>AP 存储</translation>
    </message>
    <message>
        <source>no node has that role</source>
        <translation>没有节点担任该角色</translation>
    </message>
    <message>
        <source>lock, election, registry, config or names</source>
        <translation>lock、election、registry、config 或 names</translation>
    </message>
    <message>
        <source>clients=1 to clients=100, wake=next or wake=all</source>
        <translation>clients=1 到 clients=100、wake=next 或 wake=all</translation>
    </message>
    <message>
        <source>clients=1 to clients=100</source>
        <translation>clients=1 到 clients=100</translation>
    </message>
    <message>
        <source>clients=1 to clients=100, or value= and 1 to 100 bytes</source>
        <translation>clients=1 到 clients=100，或 value= 加 1 到 100 个字节</translation>
    </message>
    <message>
        <source>clients=1 to clients=100, or each=1 to each=100</source>
        <translation>clients=1 到 clients=100，或 each=1 到 each=100</translation>
    </message>
    <message>
        <source>%1 at %2: clients %3</source>
        <translation>%2 上的 %1：%3 个客户端</translation>
    </message>
    <message>
        <source>client %1 resigns</source>
        <translation>客户端 %1 辞去领导</translation>
    </message>
    <message>
        <source>client %1 runs a recipe, and takes no requests</source>
        <translation>客户端 %1 参与了一种用法，不接受请求</translation>
    </message>
    <message>
        <source>the clients of this recipe are at %1 already</source>
        <translation>这种用法的客户端已经在 %1 上了</translation>
    </message>
    <message>
        <source>client %1 has nothing to give back</source>
        <translation>客户端 %1 没有可归还的东西</translation>
    </message>
    <message>
        <source>not delayed</source>
        <translation>没有延迟</translation>
    </message>
    <message>
        <source>node %1 answers write %2 of %3 with ok, and only %4 servers have it on disk</source>
        <translation>节点 %1 对 %3 的写入 %2 应答成功，而磁盘上有它的服务器只有 %4 个</translation>
    </message>
    <message>
        <source>node %1 shows an old version of %2: all but %3 servers had a newer one when the read began</source>
        <translation>节点 %1 显示了 %2 的旧版本：读取开始时，除 %3 个服务器外都已有更新的版本</translation>
    </message>
    <message>
        <source>node %1 has dropped %2 of %3, although nobody who had read it has written since</source>
        <translation>节点 %1 丢弃了 %3 的版本 %2，而读过它的人此后都没有写入</translation>
    </message>
    <message>
        <source>too few other servers take part in its request</source>
        <translation>参与其请求的其他服务器太少</translation>
    </message>
    <message>
        <source>%1, node %2</source>
        <translation>%1，节点 %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 proposes %2 in ballot %3, but %4, which promised that ballot, has accepted %5</source>
        <translation>%1 在编号 %3 中提议 %2，但承诺了该编号的 %4 已经接受过 %5</translation>
    </message>
    <message>
        <source>%1 says in a promise that it has accepted nothing, but it has accepted %2 in ballot %3</source>
        <translation>%1 在承诺中说自己什么都没接受过，实际上在编号 %3 中接受过 %2</translation>
    </message>
    <message>
        <source>%1 is a program outside: only its connection and its session can be broken from here</source>
        <translation>%1 是外部程序：这里只能中断它的连接和会话</translation>
    </message>
    <message>
        <source>servers want the password itself, and only its hash is here: auth digest %1:PASSWORD</source>
        <translation>服务器需要密码本身，而这里只有它的哈希值：auth digest %1:PASSWORD</translation>
    </message>
    <message>
        <source>port %1 of node %2 is taken by another program: trying again until it is free</source>
        <translation>节点 %2 的端口 %1 被其他程序占用：会一直重试，直到它空出来</translation>
    </message>
    <message>
        <source>%1 at node %2 refused: it already has %3 connections</source>
        <translation>节点 %2 拒绝了 %1：它已经有 %3 个连接</translation>
    </message>
    <message>
        <source>%1 at node %2 closed: %3</source>
        <translation>节点 %2 处的 %1 已关闭：%3</translation>
    </message>
    <message>
        <source>expected one server; a comma stands between two</source>
        <translation>应为一个服务器；两个之间用逗号分隔</translation>
    </message>
    <message>
        <source>the bracket of the address is never closed</source>
        <translation>地址的方括号没有闭合</translation>
    </message>
    <message>
        <source>expected a host</source>
        <translation>应为主机名</translation>
    </message>
    <message>
        <source>expected a port</source>
        <translation>应为端口</translation>
    </message>
    <message>
        <source>expected a port from 1 to 65535</source>
        <translation>应为 1 到 65535 的端口</translation>
    </message>
    <message>
        <source>expected host:port, without this</source>
        <translation>应为 主机:端口，不带这部分</translation>
    </message>
    <message>
        <source>expected at least one server</source>
        <translation>至少需要一个服务器</translation>
    </message>
    <message>
        <source>the watches of the client take too much memory</source>
        <translation>该客户端的监听占用了过多内存</translation>
    </message>
    <message>
        <source>the reads before a write of the client have become too long</source>
        <translation>该客户端一次写入之前的读取变得过长</translation>
    </message>
    <message>
        <source>it was killed</source>
        <translation>它被杀死了</translation>
    </message>
    <message>
        <source>exit status %1</source>
        <translation>退出状态 %1</translation>
    </message>
</context>
<context>
    <name>PlaybackControls</name>
    <message>
        <source>Virtual time</source>
        <translation>虚拟时间</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
</context>
<context>
    <name>PlotView</name>
    <message>
        <source>Plus and minus zoom, the arrow keys move, 0 ends the zoom.</source>
        <translation>加号和减号缩放，方向键移动，0 结束缩放。</translation>
    </message>
    <message>
        <source>At %1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>network cut</source>
        <translation>网络被切断</translation>
    </message>
    <message numerus="yes">
        <source>%n network cut(s)</source>
        <translation>
            <numerusform>%n 次网络切断</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PresentSink</name>
    <message>
        <source>This is the past: nothing can be changed in it. Return to the present (Ctrl+End) first.</source>
        <translation>这是过去：其中什么都不能改变。请先返回现在（Ctrl+End）。</translation>
    </message>
    <message>
        <source>This is the past: nothing can be changed in it.</source>
        <translation>这是过去：其中什么都不能改变。</translation>
    </message>
</context>
<context>
    <name>PresetWords</name>
    <message>
        <source>3 | 2, the leader with &amp;three</source>
        <translation>3 | 2，领导者在三个一侧(&amp;T)</translation>
    </message>
    <message>
        <source>3 | 2, the leader with t&amp;wo</source>
        <translation>3 | 2，领导者在两个一侧(&amp;W)</translation>
    </message>
    <message>
        <source>4 | 1, the leader &amp;alone</source>
        <translation>4 | 1，领导者单独一侧(&amp;A)</translation>
    </message>
    <message>
        <source>2 | 2 | 1, &amp;nobody has a majority</source>
        <translation>2 | 2 | 1，谁也没有多数(&amp;N)</translation>
    </message>
    <message>
        <source>One link &amp;flaps</source>
        <translation>一条链路时断时通(&amp;F)</translation>
    </message>
    <message>
        <source>No cut: two nodes are far a&amp;way</source>
        <translation>不切断：两个节点在远处(&amp;Y)</translation>
    </message>
    <message>
        <source>No cut: the nodes &amp;move apart</source>
        <translation>不切断：节点彼此远离(&amp;M)</translation>
    </message>
</context>
<context>
    <name>Proposing</name>
    <message>
        <source>No proposer runs now.</source>
        <translation>现在没有提议者在运行。</translation>
    </message>
    <message>
        <source>The node does not run.</source>
        <translation>该节点没有运行。</translation>
    </message>
    <message>
        <source>Propose %1 at %2</source>
        <translation>在 %2 提议 %1</translation>
    </message>
</context>
<context>
    <name>RecipeCanvas</name>
    <message>
        <source>A fence refuses lower ones</source>
        <translation>栅栏拒绝更小的令牌</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a client, what it does</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Let time go on</source>
        <translation>让时间继续</translation>
    </message>
    <message>
        <source>Start these clients</source>
        <translation>启动这些客户端</translation>
    </message>
</context>
<context>
    <name>RecipeCaptions</name>
    <message>
        <source>%1 leads</source>
        <comment>a client</comment>
        <translation>%1 正在领导</translation>
    </message>
    <message>
        <source>Its znode has the lowest number. Its token is %1.</source>
        <translation>它的 znode 编号最小。它的令牌是 %1。</translation>
    </message>
    <message>
        <source>If it is cut off, it may take itself for the leader when another one leads already.</source>
        <translation>如果它被隔断，可能在别人已经领导时仍以为自己是领导者。</translation>
    </message>
    <message>
        <source>%1 holds the lock</source>
        <comment>a client</comment>
        <translation>%1 持有锁</translation>
    </message>
    <message>
        <source>It shows the token to the file before anything else, so that a fence can refuse older ones.</source>
        <translation>它首先向文件出示令牌，这样栅栏就能拒绝更旧的令牌。</translation>
    </message>
    <message>
        <source>%1 has read who is listed</source>
        <comment>a client</comment>
        <translation>%1 读了名单</translation>
    </message>
    <message>
        <source>It takes these for there: %1.</source>
        <translation>它认为这些服务在：%1。</translation>
    </message>
    <message>
        <source>A watch tells it when the list changes, and then it reads again.</source>
        <translation>名单变化时，监听会通知它，然后它重新读取。</translation>
    </message>
    <message>
        <source>%1 has read the value</source>
        <comment>a client</comment>
        <translation>%1 读了配置值</translation>
    </message>
    <message>
        <source>It works with %1 from here on.</source>
        <translation>从现在起它使用 %1。</translation>
    </message>
    <message>
        <source>A watch tells it that the value has changed, and not to what. So it reads again.</source>
        <translation>监听只告诉它值变了，不说变成什么，所以它重新读取。</translation>
    </message>
    <message>
        <source>It has got %1.</source>
        <translation>它得到了 %1。</translation>
    </message>
    <message>
        <source>Refused by the fence</source>
        <translation>被栅栏拒绝</translation>
    </message>
    <message>
        <source>%1 writes with token %2, but the file has seen %3.</source>
        <comment>a client</comment>
        <translation>%1 用令牌 %2 写入，但文件已见过 %3。</translation>
    </message>
    <message>
        <source>Written without the lock</source>
        <translation>没有锁也写入了</translation>
    </message>
    <message>
        <source>%1 writes with token %2, and the file has seen no newer one.</source>
        <comment>a client</comment>
        <translation>%1 用令牌 %2 写入，而文件没有见过更新的令牌。</translation>
    </message>
    <message>
        <source>The lock is lost, but the next holder has not written yet: a fence could not tell.</source>
        <translation>锁已失去，但下一个持有者还没有写入：栅栏无从得知。</translation>
    </message>
    <message>
        <source>Written over the work of another</source>
        <translation>覆盖了别人的工作</translation>
    </message>
    <message>
        <source>%1 writes with token %2, and the file has seen %3.</source>
        <comment>a client</comment>
        <translation>%1 用令牌 %2 写入，而文件已见过 %3。</translation>
    </message>
    <message>
        <source>Both take the lock for their own. A fence would keep the old token out.</source>
        <translation>两者都以为锁是自己的。栅栏会挡住旧令牌。</translation>
    </message>
    <message>
        <source>%1 is frozen</source>
        <comment>a client</comment>
        <translation>%1 被冻结</translation>
    </message>
    <message>
        <source>Its process stands still, and its connection stays open.</source>
        <translation>它的进程停住，连接仍然开着。</translation>
    </message>
    <message>
        <source>%1 has crashed</source>
        <comment>a client</comment>
        <translation>%1 已崩溃</translation>
    </message>
    <message>
        <source>The ensemble cannot tell a crash from a slow network.</source>
        <translation>集群分不清崩溃与缓慢的网络。</translation>
    </message>
    <message>
        <source>%1 runs again</source>
        <comment>a client</comment>
        <translation>%1 继续运行</translation>
    </message>
    <message>
        <source>It goes on in the middle of what it did.</source>
        <translation>它从中断的地方接着做。</translation>
    </message>
    <message>
        <source>It does not know yet what has happened meanwhile.</source>
        <translation>它还不知道这期间发生了什么。</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>%1 is cut off</source>
        <comment>a client</comment>
        <translation>%1 被切断</translation>
    </message>
    <message>
        <source>Nothing passes between it and %1.</source>
        <comment>nodes</comment>
        <translation>它与%1之间什么都传不过去。</translation>
    </message>
    <message>
        <source>If that lasts longer than its timeout, the leader ends its session.</source>
        <translation>如果持续得比它的超时更久，领导者就结束它的会话。</translation>
    </message>
    <message>
        <source>%1 is far away</source>
        <comment>a client</comment>
        <translation>%1 在远处</translation>
    </message>
    <message>
        <source>What it sends takes %1 longer, and so does what it gets.</source>
        <translation>它发送的内容多花 %1，它收到的也一样。</translation>
    </message>
    <message>
        <source>It cannot tell a slow network from a slow server.</source>
        <translation>它分不清是网络慢还是服务器慢。</translation>
    </message>
    <message>
        <source>No server waits for it.</source>
        <translation>没有服务器等它。</translation>
    </message>
    <message>
        <source>What it has written stays.</source>
        <translation>它写入的内容保留下来。</translation>
    </message>
    <message>
        <source>%1 is cut off in part</source>
        <comment>a client</comment>
        <translation>%1 被部分切断</translation>
    </message>
    <message>
        <source>It can use each server that it still reaches.</source>
        <translation>它仍能使用它连得上的每个服务器。</translation>
    </message>
    <message>
        <source>%1 is no longer cut off or delayed</source>
        <comment>a client</comment>
        <translation>%1 不再被切断或延迟</translation>
    </message>
    <message>
        <source>What passes between it and the nodes takes its usual time.</source>
        <translation>它与节点之间的收发恢复通常用时。</translation>
    </message>
    <message>
        <source>Nobody was when it read.</source>
        <translation>它读取时名单是空的。</translation>
    </message>
    <message>
        <source>There was none when it read.</source>
        <translation>它读取时还没有值。</translation>
    </message>
    <message>
        <source>%1 believes that it leads</source>
        <comment>a client</comment>
        <translation>%1 以为自己是 Leader</translation>
    </message>
    <message>
        <source>%1 believes that it holds the lock</source>
        <comment>a client</comment>
        <translation>%1 以为自己持有锁</translation>
    </message>
    <message>
        <source>Its session expired while the response was in flight, so its znode is gone.</source>
        <translation>响应还在途中时它的会话就已过期，所以它的 znode 已经不存在。</translation>
    </message>
    <message>
        <source>Only a check of its fencing token, %1, can reject its writes.</source>
        <translation>只有检查它的令牌 %1，才能拒绝它的写入。</translation>
    </message>
    <message>
        <source>%1 received a name</source>
        <comment>a client</comment>
        <translation>%1 得到了一个名字</translation>
    </message>
    <message>
        <source>Sequence numbers are unique unless the parent is deleted or committed writes are lost.</source>
        <translation>除非父节点被删除或已提交的写入丢失，否则序号不会重复。</translation>
    </message>
    <message>
        <source>A token is rejected once the shared resource has seen a higher one.</source>
        <translation>共享资源一旦见过更大的令牌，就会拒绝较小的令牌。</translation>
    </message>
    <message>
        <source>It sends no heartbeats, so its session expires if a leader is serving.</source>
        <translation>它不再发送心跳，所以只要有 Leader 在服务，它的会话就会过期。</translation>
    </message>
    <message>
        <source>Its ephemeral znodes remain until a leader expires its session.</source>
        <translation>它的临时 znode 会保留到 Leader 让它的会话过期为止。</translation>
    </message>
    <message>
        <source>To keep its session, it must reach a server that is in contact with the leader.</source>
        <translation>要保住会话，它必须能连上一台与 Leader 保持联系的服务器。</translation>
    </message>
</context>
<context>
    <name>RecipePage</name>
    <message>
        <source>Distributed lock</source>
        <translation>分布式锁</translation>
    </message>
    <message>
        <source>Service registry</source>
        <translation>服务注册中心</translation>
    </message>
    <message>
        <source>Configuration centre</source>
        <translation>配置中心</translation>
    </message>
    <message>
        <source>Unique names</source>
        <translation>唯一名字</translation>
    </message>
    <message>
        <source>Leader election</source>
        <translation>领导者选举</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Open in Explore</source>
        <translation>在探索中打开</translation>
    </message>
    <message>
        <source>Show the code</source>
        <translation>显示代码</translation>
    </message>
    <message numerus="yes">
        <source>Time stands still, and %n client(s) are on their way.</source>
        <translation>
            <numerusform>时间静止，%n 个客户端还在路上。</numerusform>
        </translation>
    </message>
    <message>
        <source>Here, clients would join your run and write below %1.</source>
        <translation>在这里，会有客户端加入你的运行，并在 %1 下写入。</translation>
    </message>
    <message>
        <source>Lock</source>
        <comment>a recipe</comment>
        <translation>锁</translation>
    </message>
    <message>
        <source>Registry</source>
        <comment>a recipe</comment>
        <translation>注册</translation>
    </message>
    <message>
        <source>Config</source>
        <comment>a recipe</comment>
        <translation>配置</translation>
    </message>
    <message>
        <source>Names</source>
        <comment>a recipe</comment>
        <translation>命名</translation>
    </message>
    <message>
        <source>Election</source>
        <comment>a recipe</comment>
        <translation>选举</translation>
    </message>
</context>
<context>
    <name>RecipeRow</name>
    <message>
        <source>These are clients of another program.</source>
        <translation>这些是别的程序的客户端。</translation>
    </message>
    <message>
        <source>There are %1 clients, as many as there may be.</source>
        <translation>已有 %1 个客户端，不能再多。</translation>
    </message>
    <message>
        <source>None of the clients that Quorumscope runs holds the lock now.</source>
        <translation>Quorumscope 自己的客户端现在都不持有锁。</translation>
    </message>
    <message>
        <source>The holder is frozen.</source>
        <translation>持有者被冻结。</translation>
    </message>
    <message>
        <source>Crash the holder</source>
        <translation>使持有者崩溃</translation>
    </message>
    <message>
        <source>Freeze the holder</source>
        <translation>冻结持有者</translation>
    </message>
    <message>
        <source>Add a client</source>
        <translation>添加客户端</translation>
    </message>
    <message>
        <source>None of the clients that Quorumscope runs leads now.</source>
        <translation>Quorumscope 自己的客户端现在都不在领导。</translation>
    </message>
    <message>
        <source>The leader is frozen.</source>
        <translation>领导者已冻结。</translation>
    </message>
    <message>
        <source>Let the leader resign</source>
        <translation>让领导者辞职</translation>
    </message>
    <message>
        <source>Crash this leader</source>
        <translation>让这个领导者崩溃</translation>
    </message>
    <message>
        <source>Freeze this leader</source>
        <translation>冻结这个领导者</translation>
    </message>
    <message>
        <source>Add a candidate</source>
        <translation>添加候选者</translation>
    </message>
    <message>
        <source>Crash a service</source>
        <translation>让一个服务崩溃</translation>
    </message>
    <message>
        <source>None of the clients that Quorumscope runs offers a service now.</source>
        <translation>Quorumscope 自己的客户端现在都不提供服务。</translation>
    </message>
    <message>
        <source>Freeze a consumer</source>
        <translation>冻结一个消费者</translation>
    </message>
    <message>
        <source>None of the clients that Quorumscope runs looks services up now.</source>
        <translation>Quorumscope 自己的客户端现在都不查找服务。</translation>
    </message>
    <message>
        <source>Add a service</source>
        <translation>添加服务</translation>
    </message>
    <message>
        <source>Publish a value</source>
        <translation>发布一个值</translation>
    </message>
    <message>
        <source>Publish 3 at once</source>
        <translation>连续发布 3 个值</translation>
    </message>
    <message>
        <source>Freeze a reader</source>
        <translation>冻结一个读取者</translation>
    </message>
    <message>
        <source>None of the clients that Quorumscope runs reads the value now.</source>
        <translation>Quorumscope 自己的客户端现在都不读取配置值。</translation>
    </message>
    <message>
        <source>Add a reader</source>
        <translation>添加读取者</translation>
    </message>
    <message>
        <source>There is no parent to delete.</source>
        <translation>没有可删除的父节点。</translation>
    </message>
    <message>
        <source>Take a name each</source>
        <translation>每人再取一个名字</translation>
    </message>
    <message>
        <source>Each client has as many as it may have.</source>
        <translation>每个客户端的名字都已达上限。</translation>
    </message>
    <message>
        <source>Delete the parent</source>
        <translation>删除父节点</translation>
    </message>
    <message>
        <source>Thaw %1</source>
        <comment>a frozen client</comment>
        <translation>解冻 %1</translation>
    </message>
    <message>
        <source>Release</source>
        <comment>a lock</comment>
        <translation>释放</translation>
    </message>
</context>
<context>
    <name>Recipes</name>
    <message>
        <source>Recipes</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>This ensemble cannot run recipes</source>
        <translation>这个集群无法运行这些用法</translation>
    </message>
    <message>
        <source>Begin with 3 nodes of ZooKeeper&apos;s protocol</source>
        <translation>用 ZooKeeper 协议的 3 个节点开始</translation>
    </message>
    <message>
        <source>Locks, elections and registries are made of sessions, of znodes that end with them, and of one order of all writes. ZooKeeper&apos;s protocol has all three.</source>
        <translation>锁、选举和注册表依靠会话、随会话消失的 znode，以及所有写入的统一顺序。ZooKeeper 的协议三者俱全。</translation>
    </message>
</context>
<context>
    <name>RecordWords</name>
    <message>
        <source>%1 (%2 is now called %3)</source>
        <translation>%1（%2 现在叫 %3）</translation>
    </message>
</context>
<context>
    <name>RegistryScene</name>
    <message>
        <source>No service is listed yet. The registry of any program appears here by itself.</source>
        <translation>还没有登记的服务。任何程序的注册中心都会自动出现在这里。</translation>
    </message>
    <message>
        <source>who has a znode here is listed, until the session ends</source>
        <translation>在这里有 znode 的就在册，直到会话结束</translation>
    </message>
    <message>
        <source>No service is listed</source>
        <translation>没有登记的服务</translation>
    </message>
    <message>
        <source>Listed services: %1</source>
        <translation>在册的服务：%1</translation>
    </message>
    <message>
        <source>%1 s</source>
        <comment>how long a service is silent</comment>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>crashed, still listed</source>
        <translation>已崩溃，仍在册</translation>
    </message>
    <message>
        <source>frozen, still listed</source>
        <translation>已冻结，仍在册</translation>
    </message>
    <message>
        <source>silent, still listed</source>
        <translation>没有声音，仍在册</translation>
    </message>
    <message>
        <source>is listed</source>
        <translation>在册</translation>
    </message>
    <message>
        <source>session %1, timeout %2 s</source>
        <translation>会话 %1，超时 %2 秒</translation>
    </message>
    <message>
        <source>frozen</source>
        <comment>a client</comment>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>looks services up</source>
        <comment>a client</comment>
        <translation>查找服务</translation>
    </message>
    <message>
        <source>watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Still believes in %1.</source>
        <translation>仍然相信 %1 还在。</translation>
    </message>
    <message>
        <source>Does not know of %1 yet.</source>
        <translation>还不知道 %1。</translation>
    </message>
    <message numerus="yes">
        <source>Knows all %n service(s).</source>
        <translation>
            <numerusform>知道全部 %n 个服务。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RemoteClient</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Connected to %1, which has no quorum and only reads.</source>
        <translation>已连接到 %1，它未达到法定人数，只能读取。</translation>
    </message>
    <message>
        <source>Connected to %1.</source>
        <translation>已连接到 %1。</translation>
    </message>
    <message>
        <source>Connecting...</source>
        <translation>正在连接...</translation>
    </message>
    <message>
        <source>Not connected, trying again. %1</source>
        <translation>未连接，正在重试。%1</translation>
    </message>
    <message>
        <source>it was not sent, because no server answers</source>
        <translation>没有服务器应答，请求未发送</translation>
    </message>
    <message>
        <source>Perhaps it does not speak TLS at this port.</source>
        <translation>也许它在这个端口上不使用 TLS。</translation>
    </message>
    <message>
        <source>It may be starting, or speak TLS at this port.</source>
        <translation>它可能正在启动，或者在这个端口上使用 TLS。</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
    <message>
        <source>the connection was lost</source>
        <translation>连接中断</translation>
    </message>
    <message>
        <source>it exceeds the limit of %1 MiB</source>
        <translation>它超过了 %1 MiB 的上限</translation>
    </message>
</context>
<context>
    <name>RemoteZnodes</name>
    <message>
        <source>Choose a znode.</source>
        <translation>请选择一个 znode。</translation>
    </message>
    <message>
        <source>&amp;New child...</source>
        <translation>新建子节点(&amp;N)...</translation>
    </message>
    <message>
        <source>&amp;Delete...</source>
        <translation>删除(&amp;D)...</translation>
    </message>
    <message>
        <source>C&amp;hange...</source>
        <translation>修改(&amp;H)...</translation>
    </message>
    <message>
        <source>Path of a znode</source>
        <translation>znode 的路径</translation>
    </message>
    <message>
        <source>&amp;Data</source>
        <translation>数据(&amp;D)</translation>
    </message>
    <message>
        <source>St&amp;at</source>
        <translation>状态(&amp;A)</translation>
    </message>
    <message>
        <source>A&amp;CL</source>
        <translation>A&amp;CL</translation>
    </message>
    <message>
        <source>This ensemble&apos;s past is not recorded, so there is no moment to go to.</source>
        <translation>这个集群的历史没有记录，所以没有可以转到的时刻。</translation>
    </message>
    <message>
        <source>Not connected: %1 is read as soon as a server answers.</source>
        <translation>未连接：有服务器应答后即读取 %1。</translation>
    </message>
    <message>
        <source>%1 was deleted.</source>
        <translation>%1 已被删除。</translation>
    </message>
    <message>
        <source>Sign in as a user whom it names.</source>
        <translation>请以其中写明的用户登录。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2. %3</source>
        <translation>无法读取 %1：%2。%3</translation>
    </message>
    <message>
        <source>%1 is no path: %2.</source>
        <translation>%1 不是路径：%2。</translation>
    </message>
    <message>
        <source>There is no znode %1. The way to it ends at %2.</source>
        <translation>没有 znode %1。通向它的路径止于 %2。</translation>
    </message>
    <message>
        <source>%1 cannot be looked into: %2.</source>
        <translation>无法查看 %1 下面：%2。</translation>
    </message>
    <message>
        <source>Press Allow changes to edit.</source>
        <translation>按“允许修改”后可编辑。</translation>
    </message>
    <message>
        <source>Counting the znodes...</source>
        <translation>正在计算 znode 的数量...</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Counting the znodes: %1</source>
        <translation>正在计算 znode 的数量：%1</translation>
    </message>
    <message>
        <source>%1 cannot be deleted.</source>
        <translation>无法删除 %1。</translation>
    </message>
    <message>
        <source>Deleting %1</source>
        <translation>正在删除 %1</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>The ACL of %1 is saved.</source>
        <translation>%1 的 ACL 已保存。</translation>
    </message>
    <message>
        <source>Created: %1</source>
        <translation>已新建：%1</translation>
    </message>
    <message>
        <source>Waits for a server. If none answers for ten seconds, your text stays unsaved.</source>
        <translation>正在等待服务器。如果十秒内没有服务器应答，你的文本将保持未保存状态。</translation>
    </message>
    <message>
        <source>the znode was deleted and created again meanwhile</source>
        <translation>这个 znode 在此期间被删除并重新创建</translation>
    </message>
    <message>
        <source>changes are not allowed any more</source>
        <translation>已不再允许修改</translation>
    </message>
    <message>
        <source>%1 is not saved: %2.</source>
        <translation>%1 未保存：%2。</translation>
    </message>
    <message>
        <source>%1 is perhaps not saved: %2.</source>
        <translation>%1 可能未保存：%2。</translation>
    </message>
    <message>
        <source>%1: %2, so whether it happened is unknown.</source>
        <translation>%1：%2，因此不知道是否已执行。</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Search names or data, from the chosen znode down (Ctrl+Shift+F)</source>
        <translation>从选中的 znode 往下搜索名字或数据（Ctrl+Shift+F）</translation>
    </message>
    <message>
        <source>The path exceeds the limit of %1 levels.</source>
        <translation>路径超过了 %1 层的上限。</translation>
    </message>
</context>
<context>
    <name>ReplicaBar</name>
    <message>
        <source>Node whose tree is shown</source>
        <translation>显示其树的节点</translation>
    </message>
    <message>
        <source>Node to compare with</source>
        <translation>用于比较的节点</translation>
    </message>
    <message>
        <source>Node whose tree is compared with the one above</source>
        <translation>其树与上方节点的树相比较的节点</translation>
    </message>
    <message>
        <source>Previous difference (Shift+F8)</source>
        <translation>上一处差异（Shift+F8）</translation>
    </message>
    <message>
        <source>Previous difference</source>
        <translation>上一处差异</translation>
    </message>
    <message>
        <source>Next difference (F8)</source>
        <translation>下一处差异（F8）</translation>
    </message>
    <message>
        <source>Next difference</source>
        <translation>下一处差异</translation>
    </message>
    <message>
        <source>Node %1 (crashed)</source>
        <translation>节点 %1（已崩溃）</translation>
    </message>
    <message>
        <source>Compare with…</source>
        <translation>比较对象…</translation>
    </message>
    <message>
        <source>Leader (node %1)</source>
        <translation>领导者（节点 %1）</translation>
    </message>
    <message>
        <source>Leader (none now)</source>
        <translation>领导者（暂无）</translation>
    </message>
    <message>
        <source>= same</source>
        <translation>= 相同</translation>
    </message>
    <message>
        <source>≠ %1 of %2</source>
        <translation>≠ %1/%2</translation>
    </message>
    <message>
        <source>≠ %1</source>
        <translation>≠ %1</translation>
    </message>
    <message>
        <source>The two nodes hold the same znodes</source>
        <translation>两个节点的 znode 相同</translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) differ between the two nodes</source>
        <translation>
            <numerusform>两个节点有 %n 个 znode 不同</numerusform>
        </translation>
    </message>
    <message>
        <source>Node %1 (leading)</source>
        <translation>节点 %1（领导者）</translation>
    </message>
    <message>
        <source>Node %1 (following)</source>
        <translation>节点 %1（跟随者）</translation>
    </message>
    <message>
        <source>Node %1 (observing)</source>
        <translation>节点 %1（观察者）</translation>
    </message>
    <message>
        <source>comparing…</source>
        <translation>正在比较…</translation>
    </message>
    <message>
        <source>Node %1 (electing)</source>
        <translation>节点 %1（选举中）</translation>
    </message>
</context>
<context>
    <name>RequestModel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>应答</translation>
    </message>
    <message>
        <source>Took</source>
        <translation>用时</translation>
    </message>
</context>
<context>
    <name>RequestView</name>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Client, path or answer</source>
        <translation>客户端、路径或应答</translation>
    </message>
    <message>
        <source>Search the requests</source>
        <translation>搜索请求</translation>
    </message>
    <message>
        <source>Search the requests (Ctrl+F)</source>
        <translation>搜索请求（Ctrl+F）</translation>
    </message>
    <message>
        <source>As soon as a program asks the ensemble something, it stands here with its answer.</source>
        <translation>程序一向集群发出请求，请求和应答就会出现在这里。</translation>
    </message>
    <message>
        <source>No request has this text.</source>
        <translation>没有请求包含这段文字。</translation>
    </message>
    <message>
        <source>No request up to this moment has this text.</source>
        <translation>到此刻为止，没有请求包含这段文字。</translation>
    </message>
    <message>
        <source>Server processes do not record reads that set no watch. A Lab does.</source>
        <translation>服务器进程不记录不设监听的读取，实验室会记录。</translation>
    </message>
</context>
<context>
    <name>Role</name>
    <message>
        <source>Crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>未启动</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>Following</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>Leading</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Observing</source>
        <translation>观察者</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>正在启动</translation>
    </message>
    <message>
        <source>Elected</source>
        <translation>已当选</translation>
    </message>
    <message>
        <source>Answers alone</source>
        <translation>独立回答</translation>
    </message>
    <message>
        <source>Electing</source>
        <translation>选举中</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>无领导者</translation>
    </message>
    <message>
        <source>Answers with others</source>
        <translation>与其他节点一起回答</translation>
    </message>
</context>
<context>
    <name>RunFiles</name>
    <message>
        <source>&amp;New ensemble...</source>
        <translation>新建集群(&amp;N)...</translation>
    </message>
    <message>
        <source>Nodes, seed and times of your choice</source>
        <translation>自选节点、种子和各项时间</translation>
    </message>
    <message>
        <source>Repeats a saved run up to the moment where it was saved, and stands there</source>
        <translation>重演保存的运行，直到保存的那一刻并停在那里</translation>
    </message>
    <message>
        <source>Open re&amp;cent</source>
        <translation>最近打开(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Save run...</source>
        <translation>保存运行(&amp;S)…</translation>
    </message>
    <message>
        <source>Seed and commands, as a scenario file: it plays to this very moment</source>
        <translation>种子与命令，存为场景文件：它恰好播放到这一刻</translation>
    </message>
    <message>
        <source>&amp;%1  %2 (run)</source>
        <translation>&amp;%1  %2（运行）</translation>
    </message>
    <message>
        <source>&amp;%1  %2</source>
        <translation>&amp;%1  %2</translation>
    </message>
    <message>
        <source>C&amp;lear list</source>
        <translation>清空列表(&amp;L)</translation>
    </message>
    <message>
        <source>The file is gone</source>
        <translation>文件已不存在</translation>
    </message>
    <message>
        <source>%1 is no longer there. It is taken off the list of recent files.</source>
        <translation>%1 已不存在，已从最近打开的列表中移除。</translation>
    </message>
    <message>
        <source>Scenarios (*.scenario);;All files (*)</source>
        <translation>场景 (*.scenario);;所有文件 (*)</translation>
    </message>
    <message>
        <source>This file cannot be played</source>
        <translation>此文件无法播放</translation>
    </message>
    <message>
        <source>End the run?</source>
        <translation>结束运行？</translation>
    </message>
    <message>
        <source>&amp;End without saving</source>
        <translation>不保存而结束(&amp;E)</translation>
    </message>
    <message>
        <source>Do not ask &amp;again</source>
        <translation>不再询问(&amp;A)</translation>
    </message>
    <message>
        <source>Save run</source>
        <translation>保存运行</translation>
    </message>
    <message>
        <source>Scenarios (*.scenario)</source>
        <translation>场景 (*.scenario)</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>New &amp;server processes...</source>
        <translation>新建服务器进程(&amp;S)...</translation>
    </message>
    <message>
        <source>An ensemble of processes on this machine, with data in a folder of your choice</source>
        <translation>由本机进程组成的集群，数据存放在你选择的文件夹中</translation>
    </message>
    <message>
        <source>&amp;Profiles</source>
        <translation>配置档案(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>删除(&amp;R)</translation>
    </message>
    <message>
        <source>Export &amp;zoo.cfg files...</source>
        <translation>导出 zoo.cfg 文件(&amp;Z)...</translation>
    </message>
    <message>
        <source>Configurations that ZooKeeper&apos;s own servers start with, too, in an empty folder</source>
        <translation>写入一个空文件夹；ZooKeeper 自己的服务器也能用这些配置启动</translation>
    </message>
    <message>
        <source>&amp;Save this ensemble...</source>
        <translation>保存此集群(&amp;S)...</translation>
    </message>
    <message>
        <source>What it was begun with, under a name, to begin such a one again</source>
        <translation>以一个名称保存其启动时的设置，以便再次启动同样的集群</translation>
    </message>
    <message>
        <source>Removed: the profile %1</source>
        <translation>已删除配置档案：%1</translation>
    </message>
    <message>
        <source>Save this ensemble</source>
        <translation>保存此集群</translation>
    </message>
    <message>
        <source>Name of the profile; another one of that name is replaced:</source>
        <translation>配置档案的名称；同名者将被替换：</translation>
    </message>
    <message>
        <source>Saved: the profile %1</source>
        <translation>已保存配置档案：%1</translation>
    </message>
    <message>
        <source>This profile cannot be started</source>
        <translation>无法启动此配置档案</translation>
    </message>
    <message>
        <source>An empty folder for the zoo.cfg files</source>
        <translation>存放 zoo.cfg 文件的空文件夹</translation>
    </message>
    <message>
        <source>Not exported</source>
        <translation>未导出</translation>
    </message>
    <message numerus="yes">
        <source>Exported: %n zoo.cfg file(s) in %1</source>
        <translation>
            <numerusform>已导出：%1 中的 %n 个 zoo.cfg 文件</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Play from the start...</source>
        <translation>从头播放(&amp;P)…</translation>
    </message>
    <message>
        <source>Plays a scenario file in an ensemble of its own</source>
        <translation>在单独的集群中播放场景文件</translation>
    </message>
    <message>
        <source>&amp;Continue where saved...</source>
        <translation>从保存处继续(&amp;C)…</translation>
    </message>
    <message>
        <source>Continue where saved</source>
        <translation>从保存处继续</translation>
    </message>
    <message>
        <source>Play from the start</source>
        <translation>从头播放</translation>
    </message>
    <message>
        <source>New &amp;window</source>
        <translation>新建窗口(&amp;W)</translation>
    </message>
    <message>
        <source>This run goes on, and another ensemble begins beside it</source>
        <translation>当前运行继续，另一个集群在旁边开始</translation>
    </message>
    <message>
        <source>This run will be lost. It can be saved as a scenario file that plays to this very moment.</source>
        <translation>本次运行将会丢失。可以先把它保存为场景文件，重放即可回到此刻。</translation>
    </message>
    <message>
        <source>The run in Explore will be lost, not the comparison. It can be saved as a scenario file that plays to where it stands.</source>
        <translation>将会丢失的是“探索”中的运行，不是这次对比。可以把它存为场景文件，重放到现在这一刻。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>End the servers?</source>
        <translation>结束服务器？</translation>
    </message>
    <message>
        <source>&amp;End the servers</source>
        <translation>结束服务器(&amp;E)</translation>
    </message>
    <message numerus="yes">
        <source>%n program(s) still connected: %1.</source>
        <translation>
            <numerusform>仍有 %n 个程序连接着：%1。</numerusform>
        </translation>
    </message>
    <message>
        <source>If you leave this ensemble, this is lost, as it is not saved yet: %1</source>
        <translation>如果离开这个集群，以下尚未保存的内容将会丢失：%1</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
</context>
<context>
    <name>RunStrip</name>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>%v of %m</source>
        <translation>%v/%m</translation>
    </message>
    <message>
        <source>Send no more; the request under way may still happen</source>
        <translation>不再发送；进行中的请求仍可能生效</translation>
    </message>
    <message>
        <source>%1 (waits for the ensemble&apos;s answers)</source>
        <translation>%1（等待集群应答）</translation>
    </message>
</context>
<context>
    <name>RunUntilDialog</name>
    <message>
        <source>a leader establishes its epoch</source>
        <translation>领导者建立其纪元</translation>
    </message>
    <message>
        <source>a proposal</source>
        <translation>一个提议</translation>
    </message>
    <message>
        <source>an acknowledgement reaches the leader</source>
        <translation>一个确认到达领导者</translation>
    </message>
    <message>
        <source>a commit</source>
        <translation>一次提交</translation>
    </message>
    <message>
        <source>a node applies a transaction</source>
        <translation>节点应用一个事务</translation>
    </message>
    <message>
        <source>something becomes durable</source>
        <translation>某项内容已持久化</translation>
    </message>
    <message>
        <source>a message arrives</source>
        <translation>一条消息到达</translation>
    </message>
    <message>
        <source>a vote changes</source>
        <translation>一张投票改变</translation>
    </message>
    <message>
        <source>a timer fires</source>
        <translation>一个定时器触发</translation>
    </message>
    <message>
        <source>a node crashes</source>
        <translation>一个节点崩溃</translation>
    </message>
    <message>
        <source>a learner is brought up to date</source>
        <translation>一个学习者完成同步</translation>
    </message>
    <message>
        <source>a client asks</source>
        <translation>客户端发出请求</translation>
    </message>
    <message>
        <source>a client is answered</source>
        <translation>客户端得到回答</translation>
    </message>
    <message>
        <source>a watch fires</source>
        <translation>一个监听触发</translation>
    </message>
    <message>
        <source>a session expires</source>
        <translation>一个会话过期</translation>
    </message>
    <message>
        <source>As &amp;fast as this machine can</source>
        <translation>以本机最快速度(&amp;F)</translation>
    </message>
    <message>
        <source>Run until</source>
        <translation>运行到</translation>
    </message>
    <message>
        <source>epoch:counter, for example 1:5</source>
        <translation>纪元:计数，例如 1:5</translation>
    </message>
    <message>
        <source>&amp;Event</source>
        <translation>事件(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Node</source>
        <translation>节点(&amp;N)</translation>
    </message>
    <message>
        <source>a change of role</source>
        <translation>角色变化</translation>
    </message>
    <message>
        <source>a transaction is committed</source>
        <translation>一个事务被提交</translation>
    </message>
    <message>
        <source>&amp;Zxid</source>
        <translation>Zxid(&amp;Z)</translation>
    </message>
    <message>
        <source>a moment of virtual time</source>
        <translation>虚拟时间的某一刻</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>时间(&amp;T)</translation>
    </message>
    <message>
        <source>a promise is broken</source>
        <translation>一项保证被打破</translation>
    </message>
    <message>
        <source>Otherwise at the speed that is set</source>
        <translation>否则以设定的速度</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>运行(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Until</source>
        <translation>直到(&amp;U)</translation>
    </message>
    <message>
        <source>any</source>
        <translation>任意</translation>
    </message>
    <message>
        <source>A zxid is an epoch and a counter, such as 1:5.</source>
        <translation>zxid 由纪元和计数组成，例如 1:5。</translation>
    </message>
    <message>
        <source>A time such as 12s or 2500ms, after the present moment, %1.</source>
        <translation>12s 或 2500ms 这样的时间，晚于当前时刻 %1。</translation>
    </message>
    <message>
        <source>the next event of this kind</source>
        <translation>此类的下一个事件</translation>
    </message>
</context>
<context>
    <name>SceneWords</name>
    <message>
        <source>disk full</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>disk failing</source>
        <translation>磁盘故障</translation>
    </message>
    <message>
        <source>disk lying</source>
        <translation>磁盘谎报</translation>
    </message>
    <message>
        <source>disk slow</source>
        <translation>磁盘缓慢</translation>
    </message>
    <message>
        <source>disk held</source>
        <translation>刷盘已暂停</translation>
    </message>
    <message>
        <source>no more files</source>
        <translation>文件数耗尽</translation>
    </message>
    <message>
        <source>short writes</source>
        <translation>短写</translation>
    </message>
    <message>
        <source>slow: %1 ms an event</source>
        <translation>慢：每事件 %1 ms</translation>
    </message>
    <message>
        <source>wall clock %1</source>
        <translation>墙上时钟 %1</translation>
    </message>
    <message>
        <source>clocks at %1 %</source>
        <translation>时钟为 %1 %</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>%1→%2 holds %3</source>
        <translation>%1→%2 拦截 %3</translation>
    </message>
    <message>
        <source>%1→%2 +%3 ms</source>
        <translation>%1→%2 +%3 ms</translation>
    </message>
    <message>
        <source>%1→%2 about +%3 ms</source>
        <translation>%1→%2 约 +%3 ms</translation>
    </message>
    <message>
        <source>%1→%2 clogged, %3 s left</source>
        <translation>%1→%2 堵塞，剩 %3 秒</translation>
    </message>
    <message>
        <source>-%1 ms</source>
        <translation>-%1 ms</translation>
    </message>
    <message>
        <source>+%1 ms</source>
        <translation>+%1 ms</translation>
    </message>
    <message>
        <source>sends its vote again</source>
        <translation>重新发送投票</translation>
    </message>
    <message>
        <source>stops waiting for a better vote</source>
        <translation>不再等待更优的投票</translation>
    </message>
    <message>
        <source>gives up joining (initLimit)</source>
        <translation>放弃加入（initLimit）</translation>
    </message>
    <message>
        <source>pings its followers and counts its quorum</source>
        <translation>向跟随者发 ping 并清点法定人数</translation>
    </message>
    <message>
        <source>gives up a silent leader (syncLimit)</source>
        <translation>放弃沉默的领导者（syncLimit）</translation>
    </message>
    <message>
        <source>tries the leader&apos;s port again</source>
        <translation>再次尝试领导者的端口</translation>
    </message>
    <message>
        <source>looks for expired sessions</source>
        <translation>检查过期会话</translation>
    </message>
    <message>
        <source>looks for empty containers</source>
        <translation>检查空容器</translation>
    </message>
    <message>
        <source>begins to serve reads only</source>
        <translation>开始只读服务</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Node %1 is down. Its disk keeps what was durable.</source>
        <translation>节点 %1 已宕机。已持久化的内容仍在其磁盘上。</translation>
    </message>
    <message>
        <source>Node %1 is frozen: it neither reads nor writes, and nothing tells the others.</source>
        <translation>节点 %1 已冻结：既不读也不写，其他节点也得不到任何通知。</translation>
    </message>
    <message>
        <source>Node %1 leads epoch %2; its log ends at %3.</source>
        <translation>节点 %1 领导纪元 %2；日志末尾为 %3。</translation>
    </message>
    <message>
        <source>Node %1 follows node %2 in epoch %3; its log ends at %4.</source>
        <translation>节点 %1 在纪元 %3 跟随节点 %2；日志末尾为 %4。</translation>
    </message>
    <message>
        <source>Node %1 looks for a leader in round %2 and votes for %3, whose log ends at %4.</source>
        <translation>节点 %1 在第 %2 轮寻找领导者，投票给 %3（其日志末尾为 %4）。</translation>
    </message>
    <message>
        <source>Node %1 looks for a leader.</source>
        <translation>节点 %1 正在寻找领导者。</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 → %2: %3</source>
        <translation>%1 → %2：%3</translation>
    </message>
    <message>
        <source>Sent %1 ms ago.</source>
        <translation>%1 ms 前发出。</translation>
    </message>
    <message>
        <source>It waits: a cut or a hold keeps it. It goes on when that ends.</source>
        <translation>等待中：链路被切断或消息被拦截，解除后继续。</translation>
    </message>
    <message>
        <source>It arrives in %1 ms.</source>
        <translation>%1 ms 后到达。</translation>
    </message>
    <message>
        <source>Proposal %1: %2</source>
        <translation>提议 %1：%2</translation>
    </message>
    <message>
        <source>Proposed by node %1 %2 ms ago.</source>
        <translation>由节点 %1 于 %2 ms 前提议。</translation>
    </message>
    <message>
        <source>Committed %1 after the proposal.</source>
        <translation>提议后 %1 提交。</translation>
    </message>
    <message>
        <source>A quorum has it; those before it are committed first.</source>
        <translation>已达法定人数；在它之前的先提交。</translation>
    </message>
    <message>
        <source>No quorum yet: it may still be lost.</source>
        <translation>尚未达到法定人数：仍可能丢失。</translation>
    </message>
    <message>
        <source>Link %1 → %2 is cut: bytes wait silently, in order.</source>
        <translation>链路 %1 → %2 已切断：字节按序静默等待。</translation>
    </message>
    <message>
        <source>Link %1 → %2: a first-in, first-out channel.</source>
        <translation>链路 %1 → %2：先进先出的通道。</translation>
    </message>
    <message>
        <source>At %1:</source>
        <translation>时刻 %1：</translation>
    </message>
    <message>
        <source>new epoch</source>
        <translation>协商新纪元</translation>
    </message>
    <message>
        <source>syncing</source>
        <translation>正在同步</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>纪元 %1</translation>
    </message>
    <message>
        <source>%1 committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>%1 proposed</source>
        <translation>%1 已提议</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>Its log is empty.</source>
        <translation>其日志为空。</translation>
    </message>
    <message>
        <source>On its disk: %1</source>
        <translation>其磁盘上：%1</translation>
    </message>
    <message>
        <source>Its log: %1, all applied</source>
        <translation>其日志：%1，均已应用</translation>
    </message>
    <message>
        <source>Its log: %1, applied up to %2</source>
        <translation>其日志：%1，已应用到 %2</translation>
    </message>
    <message>
        <source>For node %1, whose log ends at %2: %3, a quorum</source>
        <translation>投给节点 %1（其日志止于 %2）：%3，达到法定人数</translation>
    </message>
    <message>
        <source>For node %1, whose log ends at %2: %3, no quorum</source>
        <translation>投给节点 %1（其日志止于 %2）：%3，不足法定人数</translation>
    </message>
    <message>
        <source>Its tree has the digest %1</source>
        <translation>其数据树的摘要：%1</translation>
    </message>
    <message>
        <source>A quorum is on this side, and its leader serves: writes are committed.</source>
        <translation>这一侧达到法定人数，领导者正在服务：写入会提交。</translation>
    </message>
    <message>
        <source>A quorum is on this side, but no leader serves yet. Clients wait until there is one.</source>
        <translation>这一侧达到法定人数，但还没有领导者提供服务。客户端要等到有领导者为止。</translation>
    </message>
    <message>
        <source>Nodes on this side have not noticed yet that they lost their quorum. They still take writes, but none is committed.</source>
        <translation>这一侧的节点还没有发觉已不足法定人数。它们仍接受写入，但都不会提交。</translation>
    </message>
    <message>
        <source>No quorum is on this side. It answers reads from what it has, which may be old.</source>
        <translation>这一侧不足法定人数。它按自己所知答复读取，内容可能是旧的。</translation>
    </message>
    <message>
        <source>No quorum is on this side: its nodes serve no client.</source>
        <translation>这一侧不足法定人数：其节点不为任何客户端服务。</translation>
    </message>
    <message>
        <source>Cut for %1: no message passes between the sides.</source>
        <translation>已断开 %1：两侧之间没有消息通过。</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>%1, at node %2</source>
        <translation>%1，在节点 %2</translation>
    </message>
    <message>
        <source>The button Write writes through it.</source>
        <translation>“写入”按钮通过它写入。</translation>
    </message>
    <message>
        <source>It is a program outside.</source>
        <translation>它是外部程序。</translation>
    </message>
    <message>
        <source>Session %1, timeout %2 ms.</source>
        <translation>会话 %1，超时 %2 毫秒。</translation>
    </message>
    <message>
        <source>A quorum is on this side, but its leader is not. Its nodes will notice, and elect another.</source>
        <translation>这一侧达到法定人数，但领导者不在这一侧。节点会察觉，并选出新的领导者。</translation>
    </message>
    <message>
        <source>session ends</source>
        <translation>会话结束</translation>
    </message>
    <message>
        <source>On the disks of: %1</source>
        <translation>已在磁盘上：%1</translation>
    </message>
    <message>
        <source>Its leader knows that of: %1</source>
        <translation>领导者已知：%1</translation>
    </message>
    <message>
        <source>repeats what nobody has answered</source>
        <translation>重发没有得到答复的消息</translation>
    </message>
    <message>
        <source>begins its next ballot</source>
        <translation>开始下一个编号</translation>
    </message>
    <message>
        <source>asks what is chosen</source>
        <translation>询问选定了什么</translation>
    </message>
    <message>
        <source>Link %1 → %2: messages may be lost, come twice and overtake each other.</source>
        <translation>链路 %1 → %2：消息可能丢失、重复、互相超越。</translation>
    </message>
    <message>
        <source>Link %1 → %2 is cut: messages wait.</source>
        <translation>链路 %1 → %2 已切断：消息在等待。</translation>
    </message>
    <message>
        <source>tells the others the digest of its znodes</source>
        <translation>把自己 znode 的摘要告诉其他节点</translation>
    </message>
    <message>
        <source>It waits until you deliver it.</source>
        <translation>它等着你来投递。</translation>
    </message>
    <message>
        <source>%1 of %2 acks</source>
        <translation>%2 个中的 %1 个已确认</translation>
    </message>
    <message>
        <source>Too few nodes are on this side to answer. They keep what they are given all the same, and it can win when the cut heals.</source>
        <translation>这一侧的节点太少，无法应答。它们仍会保留收到的内容，切断恢复时它可能胜出。</translation>
    </message>
</context>
<context>
    <name>SentenceBar</name>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
</context>
<context>
    <name>ServerCharts</name>
    <message>
        <source>Each server is asked every five seconds.</source>
        <translation>每五秒询问一次每个服务器。</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>ms</translation>
    </message>
    <message>
        <source>Mean time from a request&apos;s arrival at the server to its answer, between two looks. There is a gap where the server had too little to do.</source>
        <translation>两次询问之间，从请求到达服务器到应答的平均时间。服务器几乎没有请求时，曲线会中断。</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Clients that are connected to each server.</source>
        <translation>连接到每个服务器的客户端。</translation>
    </message>
    <message>
        <source>Requests waiting</source>
        <translation>等待的请求</translation>
    </message>
    <message>
        <source>Requests that a server has received and not answered yet.</source>
        <translation>服务器已收到但尚未应答的请求。</translation>
    </message>
    <message>
        <source>No request had to wait.</source>
        <translation>没有请求需要等待。</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Znodes that each server holds.</source>
        <translation>每个服务器保存的 znode。</translation>
    </message>
</context>
<context>
    <name>ServerLogPanel</name>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Filter lines</source>
        <translation>筛选行</translation>
    </message>
    <message>
        <source>Server log</source>
        <translation>服务器日志</translation>
    </message>
    <message>
        <source>Open &amp;folder</source>
        <translation>打开文件夹(&amp;F)</translation>
    </message>
    <message>
        <source>Nothing in %1 yet.</source>
        <translation>%1 中还没有内容。</translation>
    </message>
    <message>
        <source>The folder of its log</source>
        <translation>其日志所在的文件夹</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>节点 %1</translation>
    </message>
</context>
<context>
    <name>ServerTable</name>
    <message>
        <source>asked...</source>
        <translation>正在询问...</translation>
    </message>
    <message>
        <source>%1 ms, at most %2</source>
        <translation>%1 毫秒，最多 %2</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Last zxid</source>
        <translation>最新 zxid</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Requests waiting</source>
        <translation>等待的请求</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>does not tell</source>
        <translation>不提供</translation>
    </message>
    <message>
        <source>Its zoo.cfg would need: 4lw.commands.whitelist=srvr</source>
        <translation>它的 zoo.cfg 需要：4lw.commands.whitelist=srvr</translation>
    </message>
    <message>
        <source>does not serve</source>
        <translation>未提供服务</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
</context>
<context>
    <name>ServerWord</name>
    <message>
        <source>no answer for %1 s</source>
        <translation>%1 秒没有应答</translation>
    </message>
    <message>
        <source>the response exceeds the limit of %1 KiB</source>
        <translation>响应超过了 %1 KiB 的上限</translation>
    </message>
</context>
<context>
    <name>SessionLife</name>
    <message>
        <source>expires any moment</source>
        <translation>随时过期</translation>
    </message>
    <message>
        <source>%1 s left, silent</source>
        <translation>剩 %1 秒，沉默中</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>paused: no leader</source>
        <translation>计时暂停：没有领导者</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>you</source>
        <comment>a client in a list</comment>
        <translation>你</translation>
    </message>
    <message>
        <source>cut off, %1 s left</source>
        <translation>已切断，剩 %1 秒</translation>
    </message>
    <message>
        <source>cut off, expired</source>
        <translation>已切断，已过期</translation>
    </message>
</context>
<context>
    <name>SessionModel</name>
    <message>
        <source>connection %1</source>
        <translation>连接 %1</translation>
    </message>
    <message>
        <source>at node %1</source>
        <translation>在节点 %1</translation>
    </message>
    <message>
        <source>ephemeral</source>
        <translation>临时节点</translation>
    </message>
    <message>
        <source>watch: %1</source>
        <translation>监听：%1</translation>
    </message>
    <message>
        <source>%1, timeout %2 ms. The leader ends it at the first tick after its time is over.</source>
        <translation>%1，超时 %2 ms。到时后，领导者在首个 tick 结束它。</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>no node</source>
        <comment>a session without a connection</comment>
        <translation>未连接</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 等，还有 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>At</source>
        <comment>a node</comment>
        <translation>位置</translation>
    </message>
    <message>
        <source>Owns</source>
        <translation>拥有</translation>
    </message>
    <message>
        <source>Watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>delayed</source>
        <comment>a client</comment>
        <translation>有延迟</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>%1: the session is over. The client cannot learn of it while it is cut off.</source>
        <translation>%1：会话已经结束。客户端被切断期间无法得知。</translation>
    </message>
</context>
<context>
    <name>SessionPage</name>
    <message>
        <source>Address, session or server</source>
        <translation>地址、会话或服务器</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>&amp;Its ephemeral znodes</source>
        <translation>它的临时 znode(&amp;I)</translation>
    </message>
    <message>
        <source>%1: clients are not shown, because the four-letter word cons is not allowed there. This line in zoo.cfg would change that: 4lw.commands.whitelist=srvr,cons,dump</source>
        <translation>%1：没有显示客户端，因为那里不允许四字命令 cons。在 zoo.cfg 里加上这一行就可以了：4lw.commands.whitelist=srvr,cons,dump</translation>
    </message>
</context>
<context>
    <name>SessionTable</name>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>%1 (this window)</source>
        <translation>%1（本窗口）</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Ephemerals</source>
        <translation>临时 znode</translation>
    </message>
    <message>
        <source>Last request</source>
        <translation>最近的请求</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>%1: %2. This list is incomplete.</source>
        <translation>%1：%2。此列表不完整。</translation>
    </message>
</context>
<context>
    <name>SessionView</name>
    <message>
        <source>&amp;Break its connection</source>
        <translation>断开其连接(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Close the session</source>
        <translation>关闭会话(&amp;C)</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>&amp;Go to its znode or server</source>
        <translation>转到其 znode 或服务器(&amp;G)</translation>
    </message>
    <message>
        <source>No session: as soon as a client connects, it stands here.</source>
        <translation>没有会话：客户端一连接就会列在这里。</translation>
    </message>
    <message numerus="yes">
        <source>%n session(s); an ephemeral goes with its session, not with its connection.</source>
        <translation>
            <numerusform>%n 个会话；临时节点随会话消失，而非随连接消失。</numerusform>
        </translation>
    </message>
    <message>
        <source>No client of this session is connected.</source>
        <translation>此会话没有已连接的客户端。</translation>
    </message>
    <message>
        <source>Only the program that opened the session can close it.</source>
        <translation>只有打开此会话的程序才能关闭它。</translation>
    </message>
    <message>
        <source>Let the session &amp;expire</source>
        <translation>让会话过期(&amp;E)</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>前往 %1</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <translation>重命名(&amp;R)</translation>
    </message>
    <message>
        <source>The program keeps the name when it is started anew.</source>
        <translation>程序重新启动后仍保留这个名字。</translation>
    </message>
    <message>
        <source>Only a program of yours that is connected can be renamed.</source>
        <translation>只有你的已连接的程序才能重命名。</translation>
    </message>
    <message>
        <source>Commands take this name, so it has only a-z, A-Z, 0-9, _ and -.</source>
        <translation>命令会用到这个名字，所以只能包含 a-z、A-Z、0-9、_ 和 -。</translation>
    </message>
</context>
<context>
    <name>SettingsDialog</name>
    <message>
        <source>Colours</source>
        <translation>颜色</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Reduced &amp;motion</source>
        <translation>减少动效(&amp;M)</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Messages stand where they are and do not pulse</source>
        <translation>消息停在原处，不再闪动</translation>
    </message>
    <message>
        <source>First client port</source>
        <translation>首个客户端端口</translation>
    </message>
    <message>
        <source>Of node 1 in the next ensemble, the others follow; --client-port goes before it</source>
        <translation>下一个集群中节点 1 的端口，其余依次递增；--client-port 优先</translation>
    </message>
    <message>
        <source>&amp;Colours</source>
        <translation>颜色(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>语言(&amp;L)</translation>
    </message>
    <message>
        <source>First client &amp;port</source>
        <translation>首个客户端端口(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Ask before an unsaved run ends</source>
        <translation>结束未保存的运行前先询问(&amp;A)</translation>
    </message>
</context>
<context>
    <name>SideBySide</name>
    <message>
        <source>Compare %1</source>
        <translation>比较 %1</translation>
    </message>
    <message>
        <source>▲ Previous</source>
        <translation>▲ 上一处</translation>
    </message>
    <message>
        <source>▼ Next</source>
        <translation>▼ 下一处</translation>
    </message>
    <message>
        <source>No difference in the text</source>
        <translation>文本没有差异</translation>
    </message>
    <message>
        <source>Difference %1 of %2</source>
        <translation>第 %1 处差异，共 %2 处</translation>
    </message>
</context>
<context>
    <name>SignInDialog</name>
    <message>
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>For znodes whose ACL names a user.</source>
        <translation>用于 ACL 写明了用户的 znode。</translation>
    </message>
    <message>
        <source>This session is signed in as %1.</source>
        <translation>这个会话已登录为 %1。</translation>
    </message>
    <message>
        <source>ZooKeeper takes any password here. A wrong one opens nothing.</source>
        <translation>ZooKeeper 在这里接受任何密码。密码错了，什么也打不开。</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>登录(&amp;S)</translation>
    </message>
    <message>
        <source>Sign &amp;out</source>
        <translation>退出登录(&amp;O)</translation>
    </message>
    <message>
        <source>Begins a new session. Ephemeral znodes that this window has created go.</source>
        <translation>开始一个新会话。本窗口创建的临时 znode 会消失。</translation>
    </message>
</context>
<context>
    <name>StartDesk</name>
    <message>
        <source>scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>run, %1 s</source>
        <translation>运行，%1 秒</translation>
    </message>
    <message>
        <source>run, %1 min</source>
        <translation>运行，%1 分钟</translation>
    </message>
</context>
<context>
    <name>StartPage</name>
    <message>
        <source>Search questions, examples and files</source>
        <translation>搜索问题、示例和文件</translation>
    </message>
    <message>
        <source>Nothing has all of these words.</source>
        <translation>没有包含所有这些词的内容。</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>动手试试</translation>
    </message>
    <message>
        <source>An ensemble of your own: write to it, break it, heal it.</source>
        <translation>自己的集群：写入它，弄坏它，再修好它。</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 个节点</translation>
    </message>
    <message>
        <source>Other...</source>
        <translation>其他…</translation>
    </message>
    <message>
        <source>Other ensemble...</source>
        <translation>其他集群…</translation>
    </message>
    <message>
        <source>Run servers</source>
        <translation>运行服务器</translation>
    </message>
    <message>
        <source>Real servers on this computer, for your own program.</source>
        <translation>这台电脑上的真实服务器，供你自己的程序使用。</translation>
    </message>
    <message>
        <source>Start 3 servers</source>
        <translation>启动 3 个服务器</translation>
    </message>
    <message>
        <source>Other servers...</source>
        <translation>其他服务器…</translation>
    </message>
    <message>
        <source>Any ZooKeeper client can connect to them.</source>
        <translation>任何 ZooKeeper 客户端都能连接。</translation>
    </message>
    <message>
        <source>Open...</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Recent</source>
        <translation>最近</translation>
    </message>
    <message>
        <source>%1 found</source>
        <translation>找到 %1 项</translation>
    </message>
    <message>
        <source>Paxos</source>
        <translation>Paxos</translation>
    </message>
    <message>
        <source>Proposers, acceptors and learners choose one value</source>
        <translation>提议者、接收者和学习者选定一个值</translation>
    </message>
    <message>
        <source>Connect...</source>
        <translation>连接...</translation>
    </message>
    <message>
        <source>Look into a ZooKeeper that runs already</source>
        <translation>查看已在运行的 ZooKeeper</translation>
    </message>
    <message>
        <source>Learn</source>
        <translation>学习</translation>
    </message>
    <message>
        <source>3 nodes survive 1 crash, 5 survive 2, 7 survive 3.</source>
        <translation>3 个节点经得起 1 个崩溃，5 个经得起 2 个，7 个经得起 3 个。</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>对比</translation>
    </message>
    <message>
        <source>ZAB beside an AP store</source>
        <translation>ZAB 和 AP 存储</translation>
    </message>
    <message>
        <source>A question mark asks you first; a triangle plays.</source>
        <translation>问号：先请你猜。三角：直接播放。</translation>
    </message>
    <message>
        <source>An ensemble plays the answer.</source>
        <translation>由集群演示答案。</translation>
    </message>
    <message>
        <source>Guess, try it by hand, see why.</source>
        <translation>先猜，再动手，看看为什么。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n lesson(s) done</source>
        <translation>
            <numerusform>%n 节课程，完成 %1 节</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lesson(s)</source>
        <translation>
            <numerusform>%n 节课程</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n film(s)</source>
        <translation>
            <numerusform>%n 个演示</numerusform>
        </translation>
    </message>
    <message>
        <source>One cut, two systems.</source>
        <translation>同一次断网，两个系统。</translation>
    </message>
    <message>
        <source>The files with the questions are not installed.</source>
        <translation>没有安装问题所在的文件。</translation>
    </message>
</context>
<context>
    <name>StatView</name>
    <message>
        <source>Choose a znode to see its stat.</source>
        <translation>选择一个 znode 以查看其 stat。</translation>
    </message>
    <message>
        <source>Times in &amp;ms since 1970</source>
        <translation>时间显示为 1970 年以来的毫秒数(&amp;M)</translation>
    </message>
</context>
<context>
    <name>StatusSentence</name>
    <message>
        <source>Node %1 leads, but is frozen: nobody can write before the others replace it.</source>
        <translation>领导者节点 %1 已冻结：其他节点取代它之前，谁也不能写入。</translation>
    </message>
    <message>
        <source>Node %1 leads, but reaches only %2: nobody can write.</source>
        <translation>领导者节点 %1 只能到达 %2：谁也不能写入。</translation>
    </message>
    <message>
        <source>Node %1 leads, and can write.</source>
        <translation>节点 %1 领导，可以写入。</translation>
    </message>
    <message>
        <source>Node %1 leads, and all %2 nodes can write.</source>
        <translation>节点 %1 领导，全部 %2 个节点都可写入。</translation>
    </message>
    <message>
        <source>Node %1 leads, and nodes %2 can write.</source>
        <translation>节点 %1 领导，节点 %2 可以写入。</translation>
    </message>
    <message>
        <source>Nobody can write with only %1.</source>
        <translation>谁也不能写入：只有 %1。</translation>
    </message>
    <message>
        <source>Nobody can write yet: the nodes elect a leader.</source>
        <translation>还不能写入：节点正在选举领导者。</translation>
    </message>
    <message>
        <source>%1 of %2 nodes (no quorum)</source>
        <translation>%2 个节点中的 %1 个（不足法定人数）</translation>
    </message>
    <message>
        <source>%1 of %2 nodes (a quorum is %3)</source>
        <translation>%2 个节点中的 %1 个（法定人数为 %3）</translation>
    </message>
    <message>
        <source>Node %1 leads, but reaches no other node: nobody can write.</source>
        <translation>领导者节点 %1 到达不了其他节点：谁也不能写入。</translation>
    </message>
    <message>
        <source>Node %1 is elected: it can write once a quorum follows it.</source>
        <translation>节点 %1 已当选：法定人数的节点跟随它之后，它就能写入。</translation>
    </message>
    <message>
        <source>Nobody can write: no node runs.</source>
        <translation>无法写入：没有节点在运行。</translation>
    </message>
    <message>
        <source>Node %1 can write, and asks nobody.</source>
        <translation>节点 %1 可以写入，无需询问其他节点。</translation>
    </message>
    <message>
        <source>Nodes %1 can write, and ask nobody.</source>
        <translation>节点 %1 可以写入，无需询问其他节点。</translation>
    </message>
    <message>
        <source>Every node can write, and asks nobody.</source>
        <translation>每个节点都能写入，不用询问其他节点。</translation>
    </message>
    <message>
        <source>Nobody can write: no quorum of nodes reach each other.</source>
        <translation>无法写入：没有达到法定人数的节点能互相连通。</translation>
    </message>
    <message numerus="yes">
        <source>Nobody can write: it takes %n node(s).</source>
        <translation>
            <numerusform>没有人能写入：需要 %n 个节点。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes %1 can write, %2 of them together.</source>
        <translation>节点 %1 可以写入，每次 %2 个共同参与。</translation>
    </message>
    <message>
        <source>Nobody can write: no %1 nodes reach each other.</source>
        <translation>无法写入：没有 %1 个节点能互相连通。</translation>
    </message>
</context>
<context>
    <name>StoreForm</name>
    <message>
        <source>&amp;Nodes</source>
        <translation>节点(&amp;N)</translation>
    </message>
    <message>
        <source>Each holds all data, and nobody leads: replicas=</source>
        <translation>每个节点都有全部数据，没有领导者：replicas=</translation>
    </message>
    <message>
        <source>&amp;Keep writes for nodes that are away</source>
        <translation>为离开的节点保留写入(&amp;K)</translation>
    </message>
    <message>
        <source>They get them when they are back: handoff=</source>
        <translation>它们回来时会收到：handoff=</translation>
    </message>
    <message>
        <source>&amp;Compare data every</source>
        <translation>每隔多久比对数据(&amp;C)</translation>
    </message>
    <message>
        <source>So the nodes find out what one of them has missed: entropy=</source>
        <translation>这样节点就能发现谁漏了什么：entropy=</translation>
    </message>
    <message>
        <source>For&amp;get deletions after</source>
        <translation>多久后忘记删除(&amp;G)</translation>
    </message>
    <message>
        <source>What a node that was away for longer still has comes back. 0ms: only once every node has the deletion: grace=</source>
        <translation>离开更久的节点上仍有的数据会重新出现。0ms：等每个节点都有了这次删除才忘记：grace=</translation>
    </message>
    <message>
        <source>Nodes for a &amp;read</source>
        <translation>读取的节点数(&amp;R)</translation>
    </message>
    <message>
        <source>It shows the newest that so many have: r=</source>
        <translation>读取显示这么多节点中最新的版本：r=</translation>
    </message>
    <message>
        <source>Nodes for a wr&amp;ite</source>
        <translation>写入的节点数(&amp;I)</translation>
    </message>
    <message>
        <source>It is answered once so many have it on disk. With 1 and 1, each node answers alone: w=</source>
        <translation>这么多节点的磁盘上都有之后才应答。两者都是 1 时，每个节点独自应答：w=</translation>
    </message>
    <message>
        <source>C&amp;oncurrent writes</source>
        <translation>并发写入(&amp;O)</translation>
    </message>
    <message>
        <source>What becomes of two writes that did not know of each other: conflicts=</source>
        <translation>两个互不知情的写入会怎样：conflicts=</translation>
    </message>
    <message>
        <source>the newest stays</source>
        <translation>保留最新的</translation>
    </message>
    <message>
        <source>all stay</source>
        <translation>全部保留</translation>
    </message>
    <message>
        <source>A read or a write cannot take more nodes than there are.</source>
        <translation>参与读取或写入的节点不能多于已有的节点。</translation>
    </message>
</context>
<context>
    <name>SubtreeWalk</name>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>无法读取 %1：%2。</translation>
    </message>
    <message>
        <source>The subtree is too large. Its paths exceed the limit of %1 MiB.</source>
        <translation>子树过大，其路径总大小超过了 %1 MiB 的上限。</translation>
    </message>
</context>
<context>
    <name>TabStrip</name>
    <message>
        <source>Workspaces</source>
        <translation>工作区</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Leave presenter mode (Esc)</source>
        <translation>退出演示模式（Esc）</translation>
    </message>
</context>
<context>
    <name>TargetDialog</name>
    <message>
        <source>Move %1</source>
        <translation>移动 %1</translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>复制 %1</translation>
    </message>
    <message>
        <source>&amp;Move</source>
        <translation>移动(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Duplicate</source>
        <translation>复制(&amp;D)</translation>
    </message>
    <message>
        <source>New &amp;path</source>
        <translation>新路径(&amp;P)</translation>
    </message>
    <message>
        <source>Not a znode path: %1.</source>
        <translation>不是 znode 路径：%1。</translation>
    </message>
    <message>
        <source>There already is such a znode.</source>
        <translation>已有同名 znode。</translation>
    </message>
    <message>
        <source>It would stand below itself.</source>
        <translation>它会位于自身之下。</translation>
    </message>
    <message>
        <source>There is no znode for it to stand under.</source>
        <translation>没有可容纳它的父 znode。</translation>
    </message>
    <message>
        <source>Cannot be moved at once: a move creates no ephemerals, containers, TTL znodes or ACLs, and at most 250 znodes. Duplicate it and delete the old one.</source>
        <translation>无法一次移动：移动不能创建临时节点、容器、TTL 节点或 ACL，且最多 250 个 znode。请先复制，再删除旧的。</translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) will move in one multi: all or nothing, with new zxids and versions.</source>
        <translation>
            <numerusform>%n 个 znode 将在一次 multi 中移动：全部成功或全部不变，zxid 和版本都是新的。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) will be created; ephemerals become persistent.</source>
        <translation>
            <numerusform>将创建 %n 个 znode；临时节点变为持久节点。</numerusform>
        </translation>
    </message>
    <message>
        <source>Going through the znodes…</source>
        <translation>正在遍历 znode…</translation>
    </message>
</context>
<context>
    <name>TaskCard</name>
    <message>
        <source>Try it: %1</source>
        <translation>动手试试：%1</translation>
    </message>
    <message>
        <source>Done.</source>
        <translation>做到了。</translation>
    </message>
    <message>
        <source>Time waits until you have done it.</source>
        <translation>时间停着，等你做到为止。</translation>
    </message>
    <message>
        <source>First choose an answer above.</source>
        <translation>请先在上面选择一个答案。</translation>
    </message>
</context>
<context>
    <name>TaskHint</name>
    <message>
        <source>Right-click, then %1</source>
        <translation>右键点击，选“%1”</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>, </source>
        <comment>between the numbers of nodes</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <comment>the last two numbers of nodes</comment>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>.</source>
        <comment>at the end of a sentence</comment>
        <translation>。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>ThemeChoice</name>
    <message>
        <source>As the &amp;system</source>
        <translation>跟随系统(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>浅色(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>深色(&amp;D)</translation>
    </message>
</context>
<context>
    <name>TimeBand</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Who led, what was decided, and the faults. Arrow keys go from mark to mark</source>
        <translation>谁领导过、决定了什么、有哪些故障。方向键在标记之间移动</translation>
    </message>
    <message>
        <source>%1, at %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1, since %2</source>
        <translation>%1，始于 %2</translation>
    </message>
    <message>
        <source>A click goes to this moment, a double click shows all lanes.</source>
        <translation>单击前往这一刻，双击显示所有泳道。</translation>
    </message>
    <message>
        <source>Who took the lock for its own. Where two bars overlap, one of them was wrong.</source>
        <translation>谁认为锁是自己的。两条重叠时，其中一个是错的。</translation>
    </message>
</context>
<context>
    <name>TimeChart</name>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
</context>
<context>
    <name>TimeControls</name>
    <message>
        <source>real time</source>
        <translation>真实时间</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 events/s</source>
        <translation>%1 事件/秒</translation>
    </message>
    <message>
        <source>Since the servers were started</source>
        <translation>自服务器启动以来</translation>
    </message>
    <message>
        <source>Virtual time of the ensemble</source>
        <translation>集群的虚拟时间</translation>
    </message>
    <message>
        <source>A program outside waits for its answer. A click lets time run as fast as it does for the program.</source>
        <translation>外部程序在等待应答。单击即可让时间与它同步。</translation>
    </message>
    <message>
        <source>to real time</source>
        <translation>改为真实时间</translation>
    </message>
</context>
<context>
    <name>TimelinePanel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>As far apart as it took, in virtual time</source>
        <translation>间距按实际耗时，虚拟时间</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>One step for each event, however long it took</source>
        <translation>每个事件一格，不论耗时多久</translation>
    </message>
    <message>
        <source>−</source>
        <translation>−</translation>
    </message>
    <message>
        <source>Zoom out (-, or Ctrl and the wheel)</source>
        <translation>缩小（-，或 Ctrl+滚轮）</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message>
        <source>+</source>
        <translation>+</translation>
    </message>
    <message>
        <source>Zoom in (+, or Ctrl and the wheel)</source>
        <translation>放大（+，或 Ctrl+滚轮）</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>The whole run</source>
        <translation>整个运行</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>跟踪</translation>
    </message>
    <message>
        <source>The newest moment stays in view (End)</source>
        <translation>最新时刻保持可见（End）</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Which kinds of messages are shown</source>
        <translation>显示哪些种类的消息</translation>
    </message>
    <message>
        <source>Select what caused the selected event (Ctrl+Left)</source>
        <translation>选中引起所选事件的事件（Ctrl+Left）</translation>
    </message>
    <message>
        <source>Select what it caused (Ctrl+Right)</source>
        <translation>选中它引起的事件（Ctrl+Right）</translation>
    </message>
    <message>
        <source>Click an event to see what caused it.</source>
        <translation>点击事件可查看其原因。</translation>
    </message>
</context>
<context>
    <name>TimelineView</name>
    <message>
        <source>#%1 at %2</source>
        <translation>#%1，%2</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>others</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>%1 · epoch %2</source>
        <translation>%1 · 纪元 %2</translation>
    </message>
    <message>
        <source>%1 after %2</source>
        <translation>%2 后%1</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>received</source>
        <translation>收到</translation>
    </message>
    <message>
        <source>%1 from the selected event</source>
        <translation>距所选事件 %1</translation>
    </message>
    <message>
        <source>session 0x%1</source>
        <translation>会话 0x%1</translation>
    </message>
    <message>
        <source>Show this moment</source>
        <translation>显示此刻</translation>
    </message>
    <message>
        <source>Hide messages like this (%1)</source>
        <translation>隐藏此类消息（%1）</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message>
        <source>Show the whole run</source>
        <translation>显示整个运行</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>A lane for each node and client; arrow keys go from event to event</source>
        <translation>每个节点和客户端一条泳道；方向键在事件间移动</translation>
    </message>
</context>
<context>
    <name>TlsReader</name>
    <message>
        <source>there is no certificate in it as PEM</source>
        <translation>里面没有 PEM 格式的证书</translation>
    </message>
    <message>
        <source>its key needs the passphrase</source>
        <translation>它的密钥需要口令</translation>
    </message>
    <message>
        <source>the passphrase does not fit</source>
        <translation>口令不对</translation>
    </message>
    <message>
        <source>there is no private key in it</source>
        <translation>里面没有私钥</translation>
    </message>
</context>
<context>
    <name>TopologyCanvas</name>
    <message>
        <source>Topology</source>
        <translation>拓扑</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Freeze</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>Thaw</source>
        <translation>解冻</translation>
    </message>
    <message>
        <source>No longer slow</source>
        <translation>不再减速</translation>
    </message>
    <message>
        <source>Copy as &amp;text</source>
        <translation>复制为文本(&amp;T)</translation>
    </message>
    <message>
        <source>Copy &amp;picture</source>
        <translation>复制图片(&amp;P)</translation>
    </message>
    <message>
        <source>Sa&amp;ve picture...</source>
        <translation>保存图片(&amp;V)...</translation>
    </message>
    <message>
        <source>Save picture</source>
        <translation>保存图片</translation>
    </message>
    <message>
        <source>Pictures (*.png)</source>
        <translation>图片 (*.png)</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>放大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>缩小(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Whole picture</source>
        <translation>整个画面(&amp;W)</translation>
    </message>
    <message>
        <source>Connect again</source>
        <translation>重新连接</translation>
    </message>
    <message>
        <source>Cut off</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Slow down</source>
        <translation>放慢</translation>
    </message>
    <message>
        <source>Nodes and links. Left and Right choose a node, Up and Down one of its links.</source>
        <translation>节点与链路。左右键选择节点，上下键选择其链路。</translation>
    </message>
</context>
<context>
    <name>TopologyCommands</name>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>Link %1 → %2</source>
        <translation>链路 %1 → %2</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>Show its log</source>
        <translation>查看其日志</translation>
    </message>
    <message>
        <source>More faults</source>
        <translation>更多故障</translation>
    </message>
    <message>
        <source>Deliver it</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>Lose it</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Let it come twice</source>
        <translation>送达两次</translation>
    </message>
    <message>
        <source>Cut its power</source>
        <translation>断电</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Heal all its links</source>
        <translation>恢复其所有链路</translation>
    </message>
    <message>
        <source>Cut %1 → %2</source>
        <translation>切断 %1 → %2</translation>
    </message>
    <message>
        <source>Cut %1 ↔ %2</source>
        <translation>切断 %1 ↔ %2</translation>
    </message>
    <message>
        <source>Heal %1 → %2</source>
        <translation>恢复 %1 → %2</translation>
    </message>
    <message>
        <source>Heal %1 ↔ %2</source>
        <translation>恢复 %1 ↔ %2</translation>
    </message>
    <message>
        <source>Hold what %1 sends to %2</source>
        <translation>拦截 %1 发往 %2 的消息</translation>
    </message>
    <message>
        <source>Release it</source>
        <translation>放行</translation>
    </message>
    <message>
        <source>Deliver the first that waits</source>
        <translation>投递最先等待的一条</translation>
    </message>
    <message>
        <source>No longer delayed</source>
        <translation>不再延迟</translation>
    </message>
    <message>
        <source>Delay by 200 ms</source>
        <translation>延迟 200 ms</translation>
    </message>
    <message>
        <source>Clog for 2 s</source>
        <translation>堵塞 2 秒</translation>
    </message>
    <message>
        <source>Break the connection</source>
        <translation>断开连接</translation>
    </message>
    <message>
        <source>Power fails at the next write</source>
        <translation>下次写入时断电</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>写满</translation>
    </message>
    <message>
        <source>Next sync fails</source>
        <translation>下次刷盘失败</translation>
    </message>
    <message>
        <source>Slow (syncs take 20 times as long)</source>
        <translation>慢速（刷盘耗时 20 倍）</translation>
    </message>
    <message>
        <source>Mend</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>Outside the model</source>
        <translation>超出模型</translation>
    </message>
    <message>
        <source>Syncs lie</source>
        <translation>刷盘谎报成功</translation>
    </message>
    <message>
        <source>New, empty disk</source>
        <translation>换新空磁盘</translation>
    </message>
    <message>
        <source>A bit of the log flips</source>
        <translation>日志翻转一位</translation>
    </message>
</context>
<context>
    <name>Trace</name>
    <message numerus="yes">
        <source>%n byte(s)</source>
        <translation>
            <numerusform>%n 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>null</source>
        <translation>null</translation>
    </message>
    <message>
        <source>create %1 (%2, ephemeral)</source>
        <translation>创建 %1（%2，临时节点）</translation>
    </message>
    <message>
        <source>create %1 (%2, container)</source>
        <translation>创建 %1（%2，容器）</translation>
    </message>
    <message>
        <source>create %1 (%2, TTL)</source>
        <translation>创建 %1（%2，TTL）</translation>
    </message>
    <message>
        <source>create %1 (%2)</source>
        <translation>创建 %1（%2）</translation>
    </message>
    <message>
        <source>clean up %1</source>
        <translation>清理 %1</translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>set %1 (%2, version %3)</source>
        <translation>设置 %1（%2，版本 %3）</translation>
    </message>
    <message>
        <source>set ACL of %1 (version %2)</source>
        <translation>设置 %1 的 ACL（版本 %2）</translation>
    </message>
    <message>
        <source>check %1</source>
        <translation>检查 %1</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
    </message>
    <message>
        <source>multi [%1]</source>
        <translation>multi [%1]</translation>
    </message>
    <message>
        <source>open session (%1 ms)</source>
        <translation>打开会话（%1 ms）</translation>
    </message>
    <message>
        <source>close session</source>
        <translation>关闭会话</translation>
    </message>
    <message numerus="yes">
        <source>close session (%n ephemeral(s))</source>
        <translation>
            <numerusform>关闭会话（%n 个临时节点）</numerusform>
        </translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>被拒绝：%1</translation>
    </message>
    <message>
        <source>reconfigure the ensemble (%1)</source>
        <translation>重新配置集群（%1）</translation>
    </message>
    <message>
        <source>command (user): %1</source>
        <translation>命令（用户）：%1</translation>
    </message>
    <message>
        <source>command (scenario): %1</source>
        <translation>命令（场景）：%1</translation>
    </message>
    <message>
        <source>command (outside client): %1</source>
        <translation>命令（外部客户端）：%1</translation>
    </message>
    <message>
        <source>command (campaign): %1</source>
        <translation>命令（批量测试）：%1</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>starts again from its disk</source>
        <translation>由磁盘重新启动</translation>
    </message>
    <message>
        <source>loses its power</source>
        <translation>断电</translation>
    </message>
    <message>
        <source>is killed</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>is frozen</source>
        <translation>被冻结</translation>
    </message>
    <message>
        <source>runs again</source>
        <translation>恢复运行</translation>
    </message>
    <message>
        <source>is as fast as usual</source>
        <translation>速度恢复正常</translation>
    </message>
    <message>
        <source>takes %1 for each event</source>
        <translation>处理每个事件耗时 %1</translation>
    </message>
    <message>
        <source>its wall clock is right</source>
        <translation>墙上时钟准确</translation>
    </message>
    <message>
        <source>its wall clock is %1 behind</source>
        <translation>墙上时钟慢 %1</translation>
    </message>
    <message>
        <source>its wall clock is %1 ahead</source>
        <translation>墙上时钟快 %1</translation>
    </message>
    <message>
        <source>%1, its clocks run at %2 thousandths</source>
        <translation>%1，时钟速度为千分之 %2</translation>
    </message>
    <message>
        <source>timer %1 set</source>
        <translation>定时器 %1 已设置</translation>
    </message>
    <message>
        <source>timer %1 fires</source>
        <translation>定时器 %1 触发</translation>
    </message>
    <message>
        <source>its timers wait until they are fired</source>
        <translation>其定时器等待手动触发</translation>
    </message>
    <message>
        <source>its timers run out as ever</source>
        <translation>其定时器照常到期</translation>
    </message>
    <message>
        <source>link %1-&gt;%2 cut</source>
        <translation>链路 %1-&gt;%2 已切断</translation>
    </message>
    <message>
        <source>link %1-&gt;%2 healed</source>
        <translation>链路 %1-&gt;%2 已恢复</translation>
    </message>
    <message>
        <source>messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>%1 is a kind of message, and %2 is a path.</extracomment>
        <translation>%2 的 %1</translation>
    </message>
    <message>
        <source>%1 %2-&gt;%3 wait from here on</source>
        <translation>%1（%2-&gt;%3）自此被拦截</translation>
    </message>
    <message>
        <source>%1 %2-&gt;%3 wait no longer</source>
        <translation>%1（%2-&gt;%3）不再拦截</translation>
    </message>
    <message>
        <source>link %1-&gt;%2 takes no longer than usual</source>
        <translation>链路 %1-&gt;%2 的延迟恢复正常</translation>
    </message>
    <message>
        <source>link %1-&gt;%2 takes %3 longer</source>
        <translation>链路 %1-&gt;%2 的延迟增加 %3</translation>
    </message>
    <message>
        <source>link %1-&gt;%2 takes %3 longer, on average (%4)</source>
        <translation>链路 %1-&gt;%2 的延迟平均增加 %3（%4）</translation>
    </message>
    <message>
        <source>link %1-&gt;%2 clogged until %3</source>
        <translation>链路 %1-&gt;%2 堵塞至 %3</translation>
    </message>
    <message>
        <source>connected with %1</source>
        <translation>已与 %1 建立连接</translation>
    </message>
    <message>
        <source>connection with %1 closed</source>
        <translation>与 %1 的连接已关闭</translation>
    </message>
    <message>
        <source>asks who leads -&gt; %1</source>
        <translation>询问谁是领导者 -&gt; %1</translation>
    </message>
    <message>
        <source>asks who leads from one that is %1 -&gt; %2</source>
        <translation>询问谁是领导者（发送者 %1）-&gt; %2</translation>
    </message>
    <message>
        <source>vote for %1 (zxid %2, epoch %3, round %4) -&gt; %5</source>
        <translation>投票给 %1（zxid %2，纪元 %3，第 %4 轮）-&gt; %5</translation>
    </message>
    <message>
        <source>vote for %1 (zxid %2, epoch %3, round %4) from one that is %5 -&gt; %6</source>
        <translation>投票给 %1（zxid %2，纪元 %3，第 %4 轮，发送者 %5）-&gt; %6</translation>
    </message>
    <message>
        <source>%1 for a ballot</source>
        <translation>%1，请求开始新编号</translation>
    </message>
    <message>
        <source>%1, cannot read what it has accepted</source>
        <translation>%1，读不出自己接受过什么</translation>
    </message>
    <message>
        <source>%1, has promised %2</source>
        <translation>%1，已承诺 %2</translation>
    </message>
    <message>
        <source>%1, has accepted &quot;%2&quot; in %3</source>
        <translation>%1，在 %3 中接受过“%2”</translation>
    </message>
    <message>
        <source>message #%1 waits</source>
        <translation>消息 #%1 等待</translation>
    </message>
    <message>
        <source>message #%1 goes on</source>
        <translation>消息 #%1 继续</translation>
    </message>
    <message>
        <source>%1 received from %2</source>
        <translation>收到 %2 的 %1</translation>
    </message>
    <message>
        <source>message #%1 is lost: connection broken</source>
        <translation>消息 #%1 丢失：连接断开</translation>
    </message>
    <message>
        <source>message #%1 is lost: receiver down</source>
        <translation>消息 #%1 丢失：接收者已崩溃</translation>
    </message>
    <message>
        <source>message #%1 is lost: superseded</source>
        <translation>消息 #%1 丢失：被更新的消息取代</translation>
    </message>
    <message>
        <source>message #%1 is lost: dropped by a command</source>
        <translation>消息 #%1 丢失：由命令丢弃</translation>
    </message>
    <message>
        <source>record %1 is the message of record %2 a second time</source>
        <translation>记录 %1 是记录 %2 的消息的又一次发送</translation>
    </message>
    <message>
        <source>writes to its log: %1</source>
        <translation>写入日志：%1</translation>
    </message>
    <message>
        <source>on disk: %1</source>
        <translation>已落盘：%1</translation>
    </message>
    <message>
        <source>log cut back on disk to %1</source>
        <translation>磁盘上的日志已截断到 %1</translation>
    </message>
    <message>
        <source>snapshot on disk at %1</source>
        <translation>%1 处的快照已落盘</translation>
    </message>
    <message>
        <source>on disk: acceptedEpoch %1</source>
        <translation>已落盘：acceptedEpoch %1</translation>
    </message>
    <message>
        <source>on disk: currentEpoch %1</source>
        <translation>已落盘：currentEpoch %1</translation>
    </message>
    <message>
        <source>saves a snapshot at %1</source>
        <translation>保存 %1 处的快照</translation>
    </message>
    <message>
        <source>finds an empty disk</source>
        <translation>磁盘为空</translation>
    </message>
    <message>
        <source>finds its log up to %1</source>
        <translation>找到日志，至 %1</translation>
    </message>
    <message>
        <source>%1, from the snapshot at %2</source>
        <translation>%1，以 %2 处的快照为起点</translation>
    </message>
    <message>
        <source>%1, drops a record cut short</source>
        <translation>%1，丢弃一条残缺记录</translation>
    </message>
    <message>
        <source>%1, finishes what a crash cut short</source>
        <translation>%1，补完因崩溃中断的操作</translation>
    </message>
    <message>
        <source>its disk is ok</source>
        <translation>磁盘正常</translation>
    </message>
    <message>
        <source>its disk is full</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>its disk is failing</source>
        <translation>磁盘故障</translation>
    </message>
    <message>
        <source>its disk is lying</source>
        <translation>磁盘谎报</translation>
    </message>
    <message>
        <source>its disk takes %1 times as long</source>
        <translation>磁盘耗时为平常的 %1 倍</translation>
    </message>
    <message>
        <source>its disk is held</source>
        <translation>刷盘已暂停</translation>
    </message>
    <message>
        <source>its disk opens no more files</source>
        <translation>磁盘无法再打开文件</translation>
    </message>
    <message>
        <source>its disk writes in pieces</source>
        <translation>磁盘分段写入</translation>
    </message>
    <message>
        <source>its disk: %1</source>
        <translation>磁盘：%1</translation>
    </message>
    <message>
        <source>its disk: %1; it will not start from it</source>
        <translation>磁盘：%1；无法由此启动</translation>
    </message>
    <message>
        <source>is down</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>looks for a leader (epoch %1, zxid %2)</source>
        <translation>寻找领导者（纪元 %1，zxid %2）</translation>
    </message>
    <message>
        <source>leads epoch %1</source>
        <translation>领导纪元 %1</translation>
    </message>
    <message>
        <source>brings followers to epoch %1</source>
        <translation>将跟随者带入纪元 %1</translation>
    </message>
    <message>
        <source>won the election, gathers followers</source>
        <translation>赢得选举，召集跟随者</translation>
    </message>
    <message>
        <source>follows %1 in epoch %2</source>
        <translation>在纪元 %2 跟随 %1</translation>
    </message>
    <message>
        <source>observes %1 in epoch %2</source>
        <translation>在纪元 %2 观察 %1</translation>
    </message>
    <message>
        <source>synchronises with %1</source>
        <translation>与 %1 同步</translation>
    </message>
    <message>
        <source>turns to %1</source>
        <translation>连接到领导者 %1</translation>
    </message>
    <message>
        <source>asks who leads</source>
        <translation>询问谁是领导者</translation>
    </message>
    <message>
        <source>votes for %1 (zxid %2, epoch %3)</source>
        <translation>投票给 %1（zxid %2，纪元 %3）</translation>
    </message>
    <message>
        <source>proposes epoch %1</source>
        <translation>提议纪元 %1</translation>
    </message>
    <message>
        <source>establishes epoch %1 with the acks of %2</source>
        <translation>凭 %2 的确认确立纪元 %1</translation>
    </message>
    <message>
        <source>sends DIFF to %1: nothing is missing</source>
        <translation>向 %1 发送 DIFF：没有缺失</translation>
    </message>
    <message>
        <source>sends DIFF to %1</source>
        <translation>向 %1 发送 DIFF</translation>
    </message>
    <message>
        <source>sends TRUNC to %1, back to %2</source>
        <translation>向 %1 发送 TRUNC，退回到 %2</translation>
    </message>
    <message>
        <source>sends SNAP to %1 at %2</source>
        <translation>向 %1 发送 %2 处的 SNAP</translation>
    </message>
    <message numerus="yes">
        <source>%1, then %n transaction(s)</source>
        <translation>
            <numerusform>%1，随后 %n 个事务</numerusform>
        </translation>
    </message>
    <message>
        <source>refuses %1 of %2: %3</source>
        <translation>拒绝 %2 的 %1：%3</translation>
    </message>
    <message>
        <source>proposes %1</source>
        <translation>提议 %1</translation>
    </message>
    <message>
        <source>ack of %1 by %2</source>
        <translation>%2 确认 %1</translation>
    </message>
    <message>
        <source>commits %1 with the acks of %2</source>
        <translation>凭 %2 的确认提交 %1</translation>
    </message>
    <message>
        <source>applies %1</source>
        <translation>应用 %1</translation>
    </message>
    <message>
        <source>its tree stands at %1</source>
        <translation>树位于 %1</translation>
    </message>
    <message>
        <source>serves clients at %1</source>
        <translation>自 %1 起为客户端提供服务</translation>
    </message>
    <message>
        <source>stops serving clients</source>
        <translation>停止为客户端提供服务</translation>
    </message>
    <message>
        <source>serves reads only, without a leader, from %1</source>
        <translation>没有领导者，自 %1 起只提供读服务</translation>
    </message>
    <message>
        <source>no longer serves reads only</source>
        <translation>不再只提供读服务</translation>
    </message>
    <message>
        <source>is to propose &quot;%1&quot;</source>
        <translation>要提议“%1”</translation>
    </message>
    <message>
        <source>begins ballot %1</source>
        <translation>开始编号 %1</translation>
    </message>
    <message>
        <source>proposes &quot;%1&quot; in ballot %2: no promise tells of another value</source>
        <translation>在编号 %2 中提议“%1”：没有承诺提到别的值</translation>
    </message>
    <message>
        <source>proposes &quot;%1&quot; in ballot %2, because %3 has accepted it in ballot %4</source>
        <translation>在编号 %2 中提议“%1”，因为 %3 在编号 %4 中接受过它</translation>
    </message>
    <message>
        <source>gives up ballot %1: %2 has promised ballot %3</source>
        <translation>放弃编号 %1：%2 已承诺编号 %3</translation>
    </message>
    <message>
        <source>promises ballot %1</source>
        <translation>承诺编号 %1</translation>
    </message>
    <message>
        <source>accepts &quot;%1&quot; in ballot %2</source>
        <translation>在编号 %2 中接受“%1”</translation>
    </message>
    <message>
        <source>completes a quorum: &quot;%1&quot; is chosen, accepted in ballot %2 by %3</source>
        <translation>凑足法定人数：“%1”被选定，在编号 %2 中由 %3 接受</translation>
    </message>
    <message>
        <source>knows that &quot;%1&quot; is chosen</source>
        <translation>知道“%1”已被选定</translation>
    </message>
    <message>
        <source>has promised ballot %1, and cannot read what it has accepted</source>
        <translation>已承诺编号 %1，但读不出自己接受过什么</translation>
    </message>
    <message>
        <source>has promised and accepted nothing</source>
        <translation>没有承诺过，也没有接受过</translation>
    </message>
    <message>
        <source>has promised ballot %1, and accepted nothing</source>
        <translation>已承诺编号 %1，什么都没有接受</translation>
    </message>
    <message>
        <source>has promised ballot %1, and accepted &quot;%2&quot; in ballot %3</source>
        <translation>已承诺编号 %1，并在编号 %3 中接受了“%2”</translation>
    </message>
    <message>
        <source>has %1 on disk</source>
        <translation>%1 已落盘</translation>
    </message>
    <message>
        <source>has %1 on disk, in place of %2</source>
        <translation>%1 已落盘，取代 %2</translation>
    </message>
    <message>
        <source>forgets %1</source>
        <translation>忘记 %1</translation>
    </message>
    <message>
        <source>finds no znode on its disk</source>
        <translation>磁盘上没有 znode</translation>
    </message>
    <message numerus="yes">
        <source>finds %n znode(s) on its disk</source>
        <translation>
            <numerusform>磁盘上有 %n 个 znode</numerusform>
        </translation>
    </message>
    <message>
        <source>keeps what it writes for node %1, which does not answer</source>
        <translation>为没有回答的节点 %1 保留写入</translation>
    </message>
    <message numerus="yes">
        <source>hears node %1 again, and hands over %n znode(s)</source>
        <translation>
            <numerusform>重新收到节点 %1 的消息，并移交 %n 个 znode</numerusform>
        </translation>
    </message>
    <message>
        <source>refuses: %1</source>
        <translation>拒绝：%1</translation>
    </message>
    <message>
        <source>%1 arrives from outside</source>
        <translation>%1从外部接入</translation>
    </message>
    <message>
        <source>%1 arrives</source>
        <translation>%1接入</translation>
    </message>
    <message>
        <source>client connection %1 ends: %2</source>
        <translation>客户端连接 %1 结束：%2</translation>
    </message>
    <message>
        <source>the connection of %1 ends: %2</source>
        <translation>%1的连接结束：%2</translation>
    </message>
    <message>
        <source>%1 asks %2</source>
        <translation>%1请求 %2</translation>
    </message>
    <message>
        <source>%1 asks %2 %3</source>
        <translation>%1请求 %2 %3</translation>
    </message>
    <message>
        <source>%1 gets %2 for %3 at %4</source>
        <translation>%1的 %3 得到 %2（zxid %4）</translation>
    </message>
    <message>
        <source>%1 asks %2, which is not served here: error -6</source>
        <translation>%1请求 %2，此处不提供：错误 -6</translation>
    </message>
    <message>
        <source>%1 is bound by no ACL</source>
        <translation>%1不受任何 ACL 限制</translation>
    </message>
    <message>
        <source>%1 has proved an identity</source>
        <translation>%1已证明一个身份</translation>
    </message>
    <message>
        <source>%1 has its answer: %2 at %3</source>
        <translation>%1得到应答：%2（zxid %3）</translation>
    </message>
    <message>
        <source>client %1 withdraws its request %2, which was never sent: %3</source>
        <translation>客户端 %1 撤回从未发出的请求 %2：%3</translation>
    </message>
    <message>
        <source>client %1 has no answer to its request %2: it may or may not be done</source>
        <translation>客户端 %1 的请求 %2 没有答复：可能已完成，也可能没有</translation>
    </message>
    <message>
        <source>this node does not answer</source>
        <translation>此节点没有响应</translation>
    </message>
    <message>
        <source>this node reaches no quorum</source>
        <translation>此节点联系不到法定人数</translation>
    </message>
    <message>
        <source>this node has no leader yet</source>
        <translation>此节点尚无领导者</translation>
    </message>
    <message>
        <source>%1 moves here (%2 ms)</source>
        <translation>%1移到此处（%2 ms）</translation>
    </message>
    <message>
        <source>%1 opens (%2 ms)</source>
        <translation>%1打开（%2 ms）</translation>
    </message>
    <message>
        <source>%1 expires</source>
        <translation>%1过期</translation>
    </message>
    <message>
        <source>watch on %1 for %2</source>
        <translation>%2监听 %1</translation>
    </message>
    <message>
        <source>watch fires: %1 %2 for %3</source>
        <translation>监听触发：%1 %2，%3</translation>
    </message>
    <message>
        <source>watches on %1 are removed for %2</source>
        <translation>%2对 %1 的监听被移除</translation>
    </message>
    <message>
        <source>%1 still watches %2, seen up to %3</source>
        <translation>%1仍在监听 %2，已见到 %3</translation>
    </message>
    <message>
        <source>client %1 is no longer cut off or delayed</source>
        <translation>客户端 %1 不再被切断或延迟</translation>
    </message>
    <message>
        <source>client %1 takes %2 longer</source>
        <translation>客户端 %1 的收发多花 %2</translation>
    </message>
    <message>
        <source>client %1 is cut off from %2</source>
        <translation>客户端 %1 与%2的联系被切断</translation>
    </message>
    <message>
        <source>client %1 is cut off from %2, and takes %3 longer</source>
        <translation>客户端 %1 与%2的联系被切断，收发多花 %3</translation>
    </message>
    <message>
        <source>session %1 is that of client %2</source>
        <translation>会话 %1 属于客户端 %2</translation>
    </message>
    <message>
        <source>clients that use the registry %1: %2</source>
        <translation>使用注册中心 %1 的客户端：%2</translation>
    </message>
    <message>
        <source>clients that use the configuration %1: %2</source>
        <translation>使用配置 %1 的客户端：%2</translation>
    </message>
    <message>
        <source>clients that take names below %1: %2, each %3</source>
        <translation>在 %1 下取名字的客户端：%2，每个 %3 个</translation>
    </message>
    <message>
        <source>candidates at %1: %2, a resignation wakes all</source>
        <translation>%1 上的候选者：%2，辞职时唤醒所有候选者</translation>
    </message>
    <message>
        <source>candidates at %1: %2, a resignation wakes the next</source>
        <translation>%1 上的候选者：%2，辞职时唤醒下一个</translation>
    </message>
    <message>
        <source>the lock %1 is shared by %2: a release wakes all</source>
        <translation>%2 个客户端共用锁 %1：释放时唤醒全部</translation>
    </message>
    <message>
        <source>the lock %1 is shared by %2: a release wakes the next</source>
        <translation>%2 个客户端共用锁 %1：释放时唤醒下一个</translation>
    </message>
    <message>
        <source>%1, without a fence</source>
        <translation>%1，没有栅栏</translation>
    </message>
    <message>
        <source>client %1 leads no longer</source>
        <translation>客户端 %1 不再领导</translation>
    </message>
    <message>
        <source>client %1 leads, with token %2</source>
        <translation>客户端 %1 领导，令牌 %2</translation>
    </message>
    <message>
        <source>client %1 holds the lock no longer</source>
        <translation>客户端 %1 不再持有锁</translation>
    </message>
    <message>
        <source>client %1 holds the lock, with token %2</source>
        <translation>客户端 %1 持有锁，令牌 %2</translation>
    </message>
    <message>
        <source>client %1 has the name %2</source>
        <translation>客户端 %1 得到名字 %2</translation>
    </message>
    <message>
        <source>client %1 knows of no service</source>
        <translation>客户端 %1 不知道任何服务</translation>
    </message>
    <message>
        <source>client %1 knows of the services %2</source>
        <translation>客户端 %1 知道服务 %2</translation>
    </message>
    <message>
        <source>client %1 knows of no value</source>
        <translation>客户端 %1 还没有值</translation>
    </message>
    <message>
        <source>client %1 has the value %2</source>
        <translation>客户端 %1 的值是 %2</translation>
    </message>
    <message>
        <source>the fence refuses client %1 with token %2: the file has seen %3</source>
        <translation>栅栏拒绝客户端 %1 的令牌 %2：文件已见过 %3</translation>
    </message>
    <message>
        <source>client %1 writes to the shared file with token %2</source>
        <translation>客户端 %1 用令牌 %2 写入共用文件</translation>
    </message>
    <message>
        <source>client %1 writes to the shared file with token %2, over what came with %3</source>
        <translation>客户端 %1 用令牌 %2 写入共用文件，覆盖了令牌 %3 写的内容</translation>
    </message>
    <message>
        <source>client %1 runs again</source>
        <translation>客户端 %1 继续运行</translation>
    </message>
    <message>
        <source>client %1 is frozen</source>
        <translation>客户端 %1 被冻结</translation>
    </message>
    <message>
        <source>client %1 is killed</source>
        <translation>客户端 %1 已崩溃</translation>
    </message>
    <message>
        <source>the empty history</source>
        <translation>空历史</translation>
    </message>
    <message>
        <source>%1, for %2</source>
        <extracomment>%1 is a transaction, and %2 is a client.</extracomment>
        <translation>%1，来自%2</translation>
    </message>
    <message>
        <source>client connection %1</source>
        <translation>客户端连接 %1</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>会话 %1</translation>
    </message>
    <message>
        <source>session of %1</source>
        <translation>%1 的会话</translation>
    </message>
    <message>
        <source>%1  node %2  %3</source>
        <translation>%1  节点 %2  %3</translation>
    </message>
</context>
<context>
    <name>TraceZnodeSource</name>
    <message>
        <source>Znode</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>%1  (protected)</source>
        <translation>%1（受保护）</translation>
    </message>
    <message>
        <source>+ only on %1</source>
        <translation>+ 仅在 %1</translation>
    </message>
    <message>
        <source>− only on %1</source>
        <translation>− 仅在 %1</translation>
    </message>
    <message>
        <source>≠ data</source>
        <translation>≠ 数据</translation>
    </message>
    <message>
        <source>≠ ACL</source>
        <translation>≠ ACL</translation>
    </message>
    <message>
        <source>≠ versions</source>
        <translation>≠ 版本</translation>
    </message>
    <message numerus="yes">
        <source>↓ %n below</source>
        <translation>
            <numerusform>↓ 以下 %n 处</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 | %2</source>
        <translation>%1 | %2</translation>
    </message>
</context>
<context>
    <name>Transport</name>
    <message>
        <source>calm pace</source>
        <translation>讲解速度</translation>
    </message>
    <message>
        <source>real time</source>
        <translation>真实时间</translation>
    </message>
    <message>
        <source>Step &amp;event</source>
        <translation>单步事件(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Step</source>
        <translation>单步(&amp;S)</translation>
    </message>
    <message>
        <source>Reco&amp;rd</source>
        <translation>记录(&amp;R)</translation>
    </message>
    <message>
        <source>Run &amp;until</source>
        <translation>运行到(&amp;U)</translation>
    </message>
    <message>
        <source>Pa&amp;ce</source>
        <translation>速度(&amp;C)</translation>
    </message>
    <message>
        <source>Pauses; then handles the next event (F10)</source>
        <translation>先暂停；再按则处理下一个事件（F10）</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Pauses; then goes on to the next message that is no heartbeat (F11)</source>
        <translation>先暂停；再按则前进到下一条非心跳消息（F11）</translation>
    </message>
    <message>
        <source>Record what you do (F9). Pressed again, it is saved as a scenario file that plays the same run.</source>
        <translation>记录你的操作（F9）。再按一次即存为场景文件，它会播放同样的运行。</translation>
    </message>
    <message>
        <source>A &amp;leader establishes its epoch</source>
        <translation>领导者建立其纪元(&amp;L)</translation>
    </message>
    <message>
        <source>The next &amp;proposal</source>
        <translation>下一个提议(&amp;P)</translation>
    </message>
    <message>
        <source>The next &amp;commit</source>
        <translation>下一次提交(&amp;C)</translation>
    </message>
    <message>
        <source>A &amp;role changes</source>
        <translation>角色变化(&amp;R)</translation>
    </message>
    <message>
        <source>A client is &amp;answered</source>
        <translation>客户端得到回答(&amp;A)</translation>
    </message>
    <message>
        <source>A promise is &amp;broken</source>
        <translation>一项保证被打破(&amp;B)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;%n virtual second(s) from now</source>
        <translation>
            <numerusform>从现在起 &amp;%n 虚拟秒</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Calm: slow while messages are under way</source>
        <translation>讲解速度：有消息在途时放慢(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Real time</source>
        <translation>真实时间(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Fast (10x)</source>
        <translation>快速（10x）(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Other speeds</source>
        <translation>其他速度(&amp;O)</translation>
    </message>
    <message>
        <source>S&amp;lower</source>
        <translation>更慢(&amp;L)</translation>
    </message>
    <message>
        <source>F&amp;aster</source>
        <translation>更快(&amp;A)</translation>
    </message>
    <message>
        <source>Server processes run in real time, which cannot stand still</source>
        <translation>服务器进程按真实时间运行，时间不能停住</translation>
    </message>
    <message>
        <source>Save &amp;recording...</source>
        <translation>保存记录(&amp;R)…</translation>
    </message>
    <message>
        <source>by hand</source>
        <translation>手动投递</translation>
    </message>
    <message>
        <source>By &amp;hand: each message waits for you</source>
        <translation>手动投递：每条消息都等你(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Stop at each sentence</source>
        <translation>每句解说时停下(&amp;S)</translation>
    </message>
    <message>
        <source>Run until &amp;something else...</source>
        <translation>运行到其他条件(&amp;S)…</translation>
    </message>
    <message>
        <source>No message is under way. Propose a value.</source>
        <translation>没有消息在路上。请提议一个值。</translation>
    </message>
    <message>
        <source>Plays the run on from this moment, up to the present (Space)</source>
        <translation>从这一刻重放，直到现在（空格键）</translation>
    </message>
</context>
<context>
    <name>TreePage</name>
    <message numerus="yes">
        <source>%1 of %n child(ren)</source>
        <translation>
            <numerusform>共 %n 个子节点，显示 %1 个</numerusform>
        </translation>
    </message>
    <message>
        <source>At most %1 znodes can be highlighted at once. For all children, choose their parent.</source>
        <translation>一次最多可选中 %1 个 znode。要处理所有子节点，请选择它们的父节点。</translation>
    </message>
</context>
<context>
    <name>TxnWords</name>
    <message>
        <source>%1 = &quot;%2&quot;</source>
        <translation>%1 = &quot;%2&quot;</translation>
    </message>
    <message>
        <source>%1 is gone</source>
        <translation>%1 已删除</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;</source>
        <translation>%1 为 &quot;%2&quot;</translation>
    </message>
    <message>
        <source>%1 is there, without data</source>
        <translation>%1 已存在，没有数据</translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n byte(s)</source>
        <translation>
            <numerusform>%1 有 %n 字节</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) in one</source>
        <translation>
            <numerusform>合为一次的 %n 项变更</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UnsavedLine</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>还有 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>未保存：%1</translation>
    </message>
</context>
<context>
    <name>WakePanel</name>
    <message>
        <source>Only the next in line</source>
        <translation>只有下一个</translation>
    </message>
    <message>
        <source>each watches the one before</source>
        <translation>每个监听前一个</translation>
    </message>
    <message>
        <source>Everybody</source>
        <translation>所有人</translation>
    </message>
    <message>
        <source>all watch the holder, and ask again</source>
        <translation>全都监听持有者，并重新询问</translation>
    </message>
    <message>
        <source>next in line</source>
        <translation>下一个</translation>
    </message>
    <message>
        <source>everybody</source>
        <translation>所有人</translation>
    </message>
    <message>
        <source>Who is woken by a release?</source>
        <translation>释放时唤醒谁？</translation>
    </message>
    <message>
        <source>This lock belongs to another program.</source>
        <translation>这把锁属于另一个程序。</translation>
    </message>
    <message>
        <source>Back to %1 clients</source>
        <translation>回到 %1 个客户端</translation>
    </message>
    <message>
        <source>Run it with %1 clients</source>
        <translation>用 %1 个客户端运行</translation>
    </message>
    <message>
        <source>not tried yet</source>
        <translation>还没试过</translation>
    </message>
    <message>
        <source>Notifications that a release has sent</source>
        <translation>一次释放实际发出的通知</translation>
    </message>
    <message>
        <source>all watch the leader, and ask again</source>
        <translation>全都监听领导者，并重新询问</translation>
    </message>
    <message>
        <source>Who is told of a resignation?</source>
        <translation>辞职时通知谁？</translation>
    </message>
    <message>
        <source>Notifications of a resignation</source>
        <translation>一次辞职发出的通知</translation>
    </message>
    <message>
        <source>This election belongs to another program.</source>
        <translation>这场选举属于另一个程序。</translation>
    </message>
    <message>
        <source>Nobody stands in line yet.</source>
        <translation>还没有人排队。</translation>
    </message>
    <message>
        <source>Back to %1 candidates</source>
        <translation>回到 %1 个候选者</translation>
    </message>
    <message>
        <source>Run it with %1 candidates</source>
        <translation>用 %1 个候选者运行</translation>
    </message>
    <message>
        <source>Let the leader resign with either answer, and compare. Waking all is the &quot;herd effect&quot;.</source>
        <translation>在两种选择下分别让领导者退位，再作比较。唤醒所有人就是“羊群效应”。</translation>
    </message>
    <message>
        <source>Release the lock with either answer, and compare. Waking all is the &quot;herd effect&quot;.</source>
        <translation>在两种选择下分别释放锁，再作比较。唤醒所有人就是“羊群效应”。</translation>
    </message>
</context>
<context>
    <name>WatchHolders</name>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>all below %1</source>
        <translation>%1 以下全部</translation>
    </message>
    <message>
        <source>Who watches</source>
        <translation>监听者</translation>
    </message>
    <message>
        <source>At</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>deletions below %1</source>
        <translation>%1 以下的删除</translation>
    </message>
</context>
<context>
    <name>WatchView</name>
    <message>
        <source>Who holds a watch on this znode</source>
        <translation>谁在监听这个 znode</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>监听(&amp;W)</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>Fired on this znode &amp;alone</source>
        <translation>仅在此 znode 上触发的(&amp;A)</translation>
    </message>
    <message>
        <source>Watches that have fired, newest first</source>
        <translation>已触发的监听，最新的在前</translation>
    </message>
    <message>
        <source>What this window&apos;s client waits for</source>
        <translation>本窗口的客户端在等什么</translation>
    </message>
    <message>
        <source>Choose a znode to see who watches it.</source>
        <translation>选择一个 znode，看看谁在监听它。</translation>
    </message>
    <message>
        <source>Nobody watches %1.</source>
        <translation>没有人监听 %1。</translation>
    </message>
</context>
<context>
    <name>WindowFrame</name>
    <message>
        <source>%1 (Ctrl+%2)</source>
        <translation>%1（Ctrl+%2）</translation>
    </message>
    <message>
        <source>Drag it, or double click: all lanes of the timeline</source>
        <translation>拖动或双击：时间线的所有泳道</translation>
    </message>
</context>
<context>
    <name>WindowMenus</name>
    <message>
        <source>E&amp;nsemble</source>
        <translation>集群(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Znode</source>
        <translation>Znode(&amp;Z)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>Start pa&amp;ge</source>
        <translation>开始页(&amp;G)</translation>
    </message>
    <message>
        <source>Loo&amp;k into a running ZooKeeper...</source>
        <translation>查看运行中的 ZooKeeper(&amp;K)...</translation>
    </message>
    <message>
        <source>Works&amp;heet of this lesson...</source>
        <translation>本课的练习纸(&amp;H)...</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>Save worksheet</source>
        <translation>保存练习纸</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>已保存：%1</translation>
    </message>
    <message>
        <source>Could not save %1</source>
        <translation>无法保存 %1</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>查找(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Settings...</source>
        <translation>设置(&amp;S)...</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>P&amp;anels</source>
        <translation>面板(&amp;A)</translation>
    </message>
    <message>
        <source>All &amp;lanes of the timeline</source>
        <translation>时间线的所有泳道(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Command line</source>
        <translation>命令行(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Presenter mode</source>
        <translation>演示模式(&amp;P)</translation>
    </message>
    <message>
        <source>P&amp;icture</source>
        <translation>画面(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Larger</source>
        <translation>放大(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Smaller</source>
        <translation>缩小(&amp;S)</translation>
    </message>
    <message>
        <source>Reduced &amp;motion</source>
        <translation>减少动效(&amp;M)</translation>
    </message>
    <message>
        <source>C&amp;olours</source>
        <translation>颜色(&amp;O)</translation>
    </message>
    <message>
        <source>La&amp;nguage</source>
        <translation>语言(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;%1  %2</source>
        <translation>&amp;%1  %2</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Guide</source>
        <translation>用户指南(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>按键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About Quorumscope</source>
        <translation>关于 Quorumscope(&amp;A)</translation>
    </message>
    <message>
        <source>all lanes of the timeline, by time or by events</source>
        <translation>时间线的所有泳道，按时间或按事件排列</translation>
    </message>
    <message>
        <source>a spotlight on what is chosen, on and off</source>
        <translation>用聚光灯照亮所选对象，打开或关闭</translation>
    </message>
    <message>
        <source>these keys</source>
        <translation>显示这些按键</translation>
    </message>
    <message>
        <source>leave presenter mode</source>
        <translation>退出演示模式</translation>
    </message>
    <message>
        <source>Presenter mode: ? shows the keys, Esc leaves.</source>
        <translation>演示模式：? 显示按键，Esc 退出。</translation>
    </message>
    <message>
        <source>About Quorumscope</source>
        <translation>关于 Quorumscope</translation>
    </message>
    <message>
        <source>Quorumscope %1

A desktop application for learning, visualizing and testing consensus.

The source code is licensed under the Apache License 2.0. This program links Qt Charts, so the program as a whole is licensed under the GNU General Public License 3.0.</source>
        <translation>Quorumscope %1

用于学习、可视化和测试共识协议的桌面应用程序。

源代码采用 Apache License 2.0 许可。本程序链接了 Qt Charts，因此整体采用 GNU General Public License 3.0 许可。</translation>
    </message>
</context>
<context>
    <name>WindowPanels</name>
    <message>
        <source>Znodes</source>
        <translation>Znode</translation>
    </message>
    <message>
        <source>Which data does the ensemble hold?</source>
        <translation>集群里有哪些数据？</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Who is connected, and how do I connect?</source>
        <translation>谁已连接，我如何连接？</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>What can I break, and what is broken now?</source>
        <translation>我能破坏什么，现在坏了什么？</translation>
    </message>
    <message>
        <source>Inbox</source>
        <translation>收件箱</translation>
    </message>
    <message>
        <source>Which messages and timers wait?</source>
        <translation>哪些消息和定时器在等待？</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Which node has which write?</source>
        <translation>哪个节点有哪次写入？</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>What happened, line by line? With the command line</source>
        <translation>逐行看发生了什么？含命令行</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>How fast, how often, how long?</source>
        <translation>多快、多频繁、多久？</translation>
    </message>
    <message>
        <source>Promises</source>
        <translation>保证</translation>
    </message>
    <message>
        <source>Does the ensemble keep what it promises?</source>
        <translation>集群是否守住它的保证？</translation>
    </message>
    <message>
        <source>Paxos chooses one value. It keeps no znodes.</source>
        <translation>Paxos 只选定一个值，不保存 znode。</translation>
    </message>
    <message>
        <source>No client connects here: Propose hands a value to a proposer.</source>
        <translation>这里没有客户端连接：“提议”把值交给提议者。</translation>
    </message>
    <message>
        <source>Which acceptor has promised and accepted what?</source>
        <translation>哪个接收者承诺和接受了什么？</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Each node of an AP store has data of its own. A client can read them.</source>
        <translation>AP 存储的每个节点各有自己的数据。客户端可以读取。</translation>
    </message>
    <message>
        <source>Server logs</source>
        <translation>服务器日志</translation>
    </message>
    <message>
        <source>What did a server write into its log?</source>
        <translation>服务器在日志里写了什么？</translation>
    </message>
</context>
<context>
    <name>WorldChip</name>
    <message numerus="yes">
        <source>Servers: ZAB, %n node(s)</source>
        <translation>
            <numerusform>服务器：ZAB，%n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Lab: ZAB, %n node(s)</source>
        <translation>
            <numerusform>实验室：ZAB，%n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A new Lab of &amp;%n node(s)</source>
        <translation>
            <numerusform>新实验室，&amp;%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes are server processes on this computer and run in real time.</source>
        <translation>各节点是本机上的服务器进程，按真实时间运行。</translation>
    </message>
    <message>
        <source>The nodes run in this process under virtual time. The same seed and the same commands give the same run.</source>
        <translation>各节点在本进程中按虚拟时间运行。相同的种子和相同的命令得到相同的运行。</translation>
    </message>
    <message>
        <source>A bug is switched on: followers acknowledge a write before it is on their disks.</source>
        <translation>开启了一个错误：跟随者在写入磁盘之前就确认写入。</translation>
    </message>
    <message>
        <source>%1 - a bug is switched on</source>
        <translation>%1 - 开启了一个错误</translation>
    </message>
    <message>
        <source>A bug is switched on: a promise does not tell what its acceptor has accepted.</source>
        <translation>打开了一个错误：承诺不报告接收者接受过什么。</translation>
    </message>
    <message>
        <source>A bug is switched on: acceptors forget their promises in a crash.</source>
        <translation>打开了一个错误：接收者崩溃后会忘记承诺。</translation>
    </message>
    <message>
        <source>A bug is switched on: half of the acceptors count as a quorum.</source>
        <translation>打开了一个错误：一半接收者就算法定人数。</translation>
    </message>
    <message numerus="yes">
        <source>Lab: Paxos, %n node(s)</source>
        <translation>
            <numerusform>实验室：Paxos，%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>Lab: Paxos, three roles</source>
        <translation>实验室：Paxos，三种角色</translation>
    </message>
    <message>
        <source>A new Lab of &amp;Paxos</source>
        <translation>新的 Paxos 实验室(&amp;P)</translation>
    </message>
    <message numerus="yes">
        <source>Lab: AP store, %n node(s)</source>
        <translation>
            <numerusform>实验室：AP 存储，%n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Lab: leaderless, %n node(s)</source>
        <translation>
            <numerusform>实验室：无领导者，%n 个节点</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>WriteRun</name>
    <message>
        <source>%1: the connection was lost. Whether step %2 of %3 happened is unknown.</source>
        <translation>%1：连接丢失。第 %2 步（共 %3 步）是否发生未知。</translation>
    </message>
    <message>
        <source>%1: refused at step %2 of %3, %4.</source>
        <translation>%1：第 %2 步（共 %3 步）被拒绝，%4。</translation>
    </message>
    <message>
        <source>%1: done.</source>
        <translation>%1：完成。</translation>
    </message>
    <message>
        <source>%1: stopped. %2 of %3 steps are done; the one under way may still happen.</source>
        <translation>%1：已停止。%3 步中完成了 %2 步；进行中的一步仍可能发生。</translation>
    </message>
    <message>
        <source>the parent %1 does not exist</source>
        <translation>父节点 %1 不存在</translation>
    </message>
    <message>
        <source>somebody else has changed it meanwhile</source>
        <translation>别人已在此期间修改了它</translation>
    </message>
    <message>
        <source>the rest of &quot;%1&quot;</source>
        <translation>“%1”的剩余部分</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <translation>%1，以及%2</translation>
    </message>
    <message>
        <source>at %1: %2</source>
        <translation>在 %1：%2</translation>
    </message>
</context>
<context>
    <name>Writer</name>
    <message>
        <source>Write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>any node</source>
        <translation>任意节点</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>&amp;Path</source>
        <translation>路径(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Data</source>
        <translation>数据(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;At</source>
        <translation>位置(&amp;A)</translation>
    </message>
    <message>
        <source>Write here</source>
        <translation>在此写入</translation>
    </message>
    <message>
        <source>Read here</source>
        <translation>在此读取</translation>
    </message>
    <message>
        <source>Put a client here</source>
        <translation>在此放一个客户端</translation>
    </message>
    <message>
        <source>Write something else here...</source>
        <translation>在此写入其他内容...</translation>
    </message>
    <message>
        <source>Writes the next value to %1</source>
        <translation>把下一个值写入 %1</translation>
    </message>
    <message>
        <source>Reads %1 as this node knows it</source>
        <translation>读取此节点所知的 %1</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>End its session</source>
        <translation>结束其会话</translation>
    </message>
    <message>
        <source>Freeze it</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>It is frozen.</source>
        <translation>它被冻结。</translation>
    </message>
    <message>
        <source>It runs a recipe, and takes no requests. The tab Recipes has more for it.</source>
        <translation>它参与了一种用法，不接受请求。“应用”标签页里有更多操作。</translation>
    </message>
    <message>
        <source>Thaw it</source>
        <translation>解冻</translation>
    </message>
</context>
<context>
    <name>ZnodeActions</name>
    <message>
        <source>&amp;New child…</source>
        <translation>新建子节点(&amp;N)…</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新建</translation>
    </message>
    <message>
        <source>&amp;Save data</source>
        <translation>保存数据(&amp;S)</translation>
    </message>
    <message>
        <source>D&amp;uplicate…</source>
        <translation>复制为(&amp;U)…</translation>
    </message>
    <message>
        <source>&amp;Move or rename…</source>
        <translation>移动或重命名(&amp;M)…</translation>
    </message>
    <message>
        <source>Copy &amp;path</source>
        <translation>复制路径(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Copy data</source>
        <translation>复制数据(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>导出(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>导入(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;ACL…</source>
        <translation>ACL(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation>历史(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>删除(&amp;D)…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>监听(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Stop watching</source>
        <translation>停止监听(&amp;S)</translation>
    </message>
    <message>
        <source>Wait for: %1</source>
        <translation>等待：%1</translation>
    </message>
    <message>
        <source>New child (Ctrl+N): %1</source>
        <translation>新建子节点（Ctrl+N）：%1</translation>
    </message>
    <message>
        <source>Save (Ctrl+S): %1</source>
        <translation>保存（Ctrl+S）：%1</translation>
    </message>
    <message>
        <source>client window: multi create …</source>
        <translation>client window: multi create …</translation>
    </message>
    <message>
        <source>client window: multi create …; delete …</source>
        <translation>client window: multi create …; delete …</translation>
    </message>
    <message>
        <source>The window&apos;s own client waits for a change</source>
        <translation>本窗口的客户端在等待变化</translation>
    </message>
    <message>
        <source>Delete (Del): %1</source>
        <translation>删除（Del）：%1</translation>
    </message>
    <message>
        <source>Deleting %1</source>
        <translation>正在删除 %1</translation>
    </message>
    <message>
        <source>Duplicating %1</source>
        <translation>正在复制 %1</translation>
    </message>
    <message>
        <source>Moving %1</source>
        <translation>正在移动 %1</translation>
    </message>
    <message>
        <source>The data of %1 is on the clipboard.</source>
        <translation>%1 的数据已在剪贴板上。</translation>
    </message>
    <message>
        <source>The data of %1 is on the clipboard, as hex.</source>
        <translation>%1 的数据已以十六进制放在剪贴板上。</translation>
    </message>
    <message>
        <source>Export %1</source>
        <translation>导出 %1</translation>
    </message>
    <message>
        <source>Exported znodes (*.json)</source>
        <translation>导出的 znode (*.json)</translation>
    </message>
    <message>
        <source>Not exported</source>
        <translation>未导出</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) exported to %1.</source>
        <translation>
            <numerusform>已将 %n 个 znode 导出到 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Import znodes</source>
        <translation>导入 znode</translation>
    </message>
    <message>
        <source>Exported znodes (*.json);;All files (*)</source>
        <translation>导出的 znode (*.json);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Not imported</source>
        <translation>未导入</translation>
    </message>
    <message>
        <source>Importing into %1</source>
        <translation>正在导入到 %1</translation>
    </message>
    <message>
        <source>Data to a &amp;file…</source>
        <translation>数据存入文件(&amp;F)…</translation>
    </message>
    <message>
        <source>Data from a fi&amp;le…</source>
        <translation>从文件读取数据(&amp;L)…</translation>
    </message>
    <message>
        <source>The data stand in the editor, to be looked at before they are saved</source>
        <translation>数据先显示在编辑器中，查看后再保存</translation>
    </message>
    <message>
        <source>Save the data of %1</source>
        <translation>保存 %1 的数据</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>未保存</translation>
    </message>
    <message numerus="yes">
        <source>%n byte(s) saved to %1.</source>
        <translation>
            <numerusform>已将 %n 字节保存到 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Data from a file</source>
        <translation>从文件读取数据</translation>
    </message>
    <message>
        <source>Not read</source>
        <translation>未读取</translation>
    </message>
    <message>
        <source>Copy with all &amp;below</source>
        <translation>连同下级一起复制(&amp;B)</translation>
    </message>
    <message>
        <source>Pas&amp;te below…</source>
        <translation>粘贴到下级(&amp;T)…</translation>
    </message>
    <message>
        <source>Znodes that were copied here or in the window of another ensemble</source>
        <translation>在此处或另一个集群的窗口中复制的 znode</translation>
    </message>
    <message numerus="yes">
        <source>%n znode(s) are on the clipboard; paste them in the window of any ensemble.</source>
        <translation>
            <numerusform>剪贴板上有 %n 个 znode；可粘贴到任何集群的窗口中。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing to paste</source>
        <translation>没有可粘贴的内容</translation>
    </message>
    <message>
        <source>Choose a znode, here or in the window of another ensemble, and &quot;Copy with all below&quot;. Then paste it here.</source>
        <translation>请在此处或另一个集群的窗口中选择一个 znode，再选“连同下级一起复制”，然后粘贴到这里。</translation>
    </message>
    <message>
        <source>&amp;Go to a path</source>
        <translation>转到路径(&amp;G)</translation>
    </message>
    <message>
        <source>Sea&amp;rch all znodes</source>
        <translation>搜索所有 znode(&amp;R)</translation>
    </message>
    <message>
        <source>Compare with an&amp;other node</source>
        <translation>与另一节点比较(&amp;O)</translation>
    </message>
    <message>
        <source>Setting the ACLs below %1</source>
        <translation>设置 %1 之下的 ACL</translation>
    </message>
    <message>
        <source>%1: not begun, because this is under way: %2</source>
        <translation>%1：未开始，因为正在进行：%2</translation>
    </message>
    <message>
        <source>The ACL of %1 is saved.</source>
        <translation>%1 的 ACL 已保存。</translation>
    </message>
    <message>
        <source>%1 may be written all the same.</source>
        <translation>%1 仍可能被写出。</translation>
    </message>
</context>
<context>
    <name>ZnodeBrowser</name>
    <message>
        <source>Znodes</source>
        <translation>Znode</translation>
    </message>
    <message>
        <source>Znodes that were found</source>
        <translation>找到的 znode</translation>
    </message>
    <message>
        <source>Enter starts it. The server is asked for each znode.</source>
        <translation>按 Enter 开始。每个 znode 都要询问服务器。</translation>
    </message>
</context>
<context>
    <name>ZnodeEditor</name>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>This znode is gone on the chosen node.</source>
        <translation>这个 znode 在所选节点上已不存在。</translation>
    </message>
    <message>
        <source>Your unsaved text is back.</source>
        <translation>未保存的文本已恢复。</translation>
    </message>
    <message>
        <source>Somebody saved version %1 meanwhile; your text began from version %2 and is kept.</source>
        <translation>其间有人保存了版本 %1；你的文本始于版本 %2，已保留。</translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>未保存：%1</translation>
    </message>
    <message>
        <source>Save (Ctrl+S)</source>
        <translation>保存（Ctrl+S）</translation>
    </message>
    <message>
        <source>Choose a znode to see its data.</source>
        <translation>选择一个 znode 查看其数据。</translation>
    </message>
    <message>
        <source>Save (Ctrl+S): %1</source>
        <translation>保存（Ctrl+S）：%1</translation>
    </message>
    <message>
        <source>Saved as version %1.</source>
        <translation>已保存为版本 %1。</translation>
    </message>
    <message>
        <source>Your last changes are saved next.</source>
        <translation>你最后的修改随后保存。</translation>
    </message>
    <message>
        <source>Your unsaved text waits in the present.</source>
        <translation>你未保存的文本在当前时刻等着你。</translation>
    </message>
    <message>
        <source>This znode was deleted and created again meanwhile, with other data. Your text is kept.</source>
        <translation>这个 znode 在此期间被删除并重新创建，数据已不同。你的文本已保留。</translation>
    </message>
    <message>
        <source>Perhaps not saved: %1</source>
        <translation>可能未保存：%1</translation>
    </message>
    <message>
        <source>Not saved yet. Ctrl+Z takes this back while you stay at this znode.</source>
        <translation>尚未保存。离开这个 znode 之前，可按 Ctrl+Z 撤销。</translation>
    </message>
    <message>
        <source>The other value takes its place.</source>
        <translation>它将被另一个值取代。</translation>
    </message>
    <message>
        <source>Discard your text?</source>
        <translation>放弃你的文本？</translation>
    </message>
    <message>
        <source>Your text for %1 is not saved. %2</source>
        <translation>你为 %1 输入的文本尚未保存。%2</translation>
    </message>
    <message>
        <source>the text has a syntax error</source>
        <translation>文本有语法错误</translation>
    </message>
    <message>
        <source>%1 is not saved: its text has a syntax error.</source>
        <translation>%1 未保存：文本有语法错误。</translation>
    </message>
    <message>
        <source>The znode has been deleted since.</source>
        <translation>此后该 znode 已被删除。</translation>
    </message>
    <message>
        <source>The znode has been deleted and created again since.</source>
        <translation>此后该 znode 已被删除并重新创建。</translation>
    </message>
    <message>
        <source>Somebody has saved version %1 since.</source>
        <translation>此后又有人保存了版本 %1。</translation>
    </message>
    <message>
        <source>Version %1 has the text that you had sent, without your later changes.</source>
        <translation>版本 %1 是你发出的文本，不含你之后的更改。</translation>
    </message>
    <message>
        <source>Created again, it has the ACL that was seen last.</source>
        <translation>重新创建后，它使用最后看到的 ACL。</translation>
    </message>
    <message>
        <source>Created again, it is open to all.</source>
        <translation>重新创建后，它对所有人开放。</translation>
    </message>
    <message>
        <source>This znode was deleted. Your text is kept. %1</source>
        <translation>此 znode 已被删除。你的文本已保留。%1</translation>
    </message>
</context>
<context>
    <name>ZnodePanel</name>
    <message>
        <source>No leader yet. As soon as one serves, its znodes stand here.</source>
        <translation>还没有领导者。一旦开始服务，它的 znode 会显示在这里。</translation>
    </message>
    <message>
        <source>No leader now: this is what node %1 held.</source>
        <translation>现在没有领导者：这是节点 %1 当时的内容。</translation>
    </message>
    <message>
        <source>Node %1 has crashed, so it shows no tree. Restart it or choose another.</source>
        <translation>节点 %1 已崩溃，没有树可显示。请重启它或选择另一个。</translation>
    </message>
    <message>
        <source>Node %1 has crashed: this is what it held.</source>
        <translation>节点 %1 已崩溃：这是它当时的内容。</translation>
    </message>
    <message>
        <source>Nothing written yet.</source>
        <translation>尚未写入。</translation>
    </message>
    <message>
        <source>As of zxid %1.</source>
        <translation>截至 zxid %1。</translation>
    </message>
    <message>
        <source>Refused, %1: %2</source>
        <translation>被拒绝，%1：%2</translation>
    </message>
    <message>
        <source>&amp;Data</source>
        <translation>数据(&amp;D)</translation>
    </message>
    <message>
        <source>St&amp;at</source>
        <translation>状态(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <translation>监听(&amp;W)</translation>
    </message>
    <message>
        <source>What can be done with the chosen znode</source>
        <translation>可对所选 znode 做的操作</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>There is no znode %1 here.</source>
        <translation>这里没有 znode %1。</translation>
    </message>
    <message>
        <source>Unknown, %1: %2</source>
        <translation>未知，%1：%2</translation>
    </message>
    <message>
        <source>Watch fired: %1 on %2.</source>
        <translation>监听触发：%2 上的 %1。</translation>
    </message>
    <message>
        <source>Histor&amp;y</source>
        <translation>历史(&amp;Y)</translation>
    </message>
    <message>
        <source>Search all znodes</source>
        <translation>搜索所有 znode</translation>
    </message>
    <message>
        <source>Search all znodes (Ctrl+Shift+F); Ctrl+F filters the children of one</source>
        <translation>搜索所有 znode (Ctrl+Shift+F)；Ctrl+F 筛选某个 znode 的子节点</translation>
    </message>
    <message>
        <source>Time is paused: your text is saved when it goes on.</source>
        <translation>时间已暂停：继续后才会保存你的文本。</translation>
    </message>
    <message>
        <source>the connection was lost</source>
        <translation>连接中断</translation>
    </message>
    <message>
        <source>%1; sign in under Znode &gt; ACL</source>
        <translation>%1；请在“Znode &gt; ACL”中登录</translation>
    </message>
    <message>
        <source>A write to a znode cannot be undone. History has its earlier values.</source>
        <translation>对 znode 的写入无法撤销。“历史”里有它以前的值。</translation>
    </message>
    <message>
        <source>Now: version %1</source>
        <translation>现在：版本 %1</translation>
    </message>
    <message>
        <source>%1 is not saved: %2.</source>
        <translation>%1 未保存：%2。</translation>
    </message>
    <message>
        <source>%1 is perhaps not saved: %2.</source>
        <translation>%1 可能未保存：%2。</translation>
    </message>
    <message>
        <source>Node %1: version %2</source>
        <translation>节点 %1：版本 %2</translation>
    </message>
    <message>
        <source>Node %1 does not have it</source>
        <translation>节点 %1 上没有它</translation>
    </message>
</context>
<context>
    <name>ZnodeSearch</name>
    <message>
        <source>The first %1; a longer text finds fewer.</source>
        <translation>前 %1 个；文本越长找到的越少。</translation>
    </message>
    <message>
        <source>%1 found, %2 looked at…</source>
        <translation>找到 %1 个，已查看 %2 个…</translation>
    </message>
    <message>
        <source>Stopped: %1 found, %2 looked at.</source>
        <translation>已停止：找到 %1 个，已查看 %2 个。</translation>
    </message>
    <message>
        <source>%1 found, %2 looked at.</source>
        <translation>找到 %1 个，已查看 %2 个。</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>找到</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Protected, and not looked into: %1.</source>
        <translation>受保护而未能查看：%1 个。</translation>
    </message>
</context>
<context>
    <name>ZnodeText</name>
    <message numerus="yes">
        <source>%n byte(s)</source>
        <translation>
            <numerusform>%n 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>the empty tree</source>
        <translation>空树</translation>
    </message>
    <message>
        <source>zxid %1</source>
        <translation>zxid %1</translation>
    </message>
    <message>
        <source>before the first transaction</source>
        <translation>第一个事务之前</translation>
    </message>
    <message>
        <source>%1 ms since 1970</source>
        <translation>自 1970 年起 %1 毫秒</translation>
    </message>
    <message>
        <source>%1  (ephemeral)</source>
        <translation>%1（临时节点）</translation>
    </message>
    <message>
        <source>%1  (container)</source>
        <translation>%1（容器）</translation>
    </message>
    <message>
        <source>%1  (TTL)</source>
        <translation>%1（TTL）</translation>
    </message>
    <message>
        <source>until it is deleted (persistent)</source>
        <translation>直到被删除（持久）</translation>
    </message>
    <message>
        <source>until session %1 ends (ephemeral)</source>
        <translation>直到会话 %1 结束（临时节点）</translation>
    </message>
    <message>
        <source>until its last child is gone (container)</source>
        <translation>直到最后一个子节点消失（容器）</translation>
    </message>
    <message>
        <source>until it has no children and %1 ms have passed since its last change (TTL)</source>
        <translation>直到没有子节点且距上次更改已过 %1 毫秒（TTL）</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <translation>%1，由 %2</translation>
    </message>
    <message>
        <source>Modified</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>Children</source>
        <translation>子节点</translation>
    </message>
    <message>
        <source>ACL</source>
        <translation>ACL</translation>
    </message>
    <message>
        <source>%1, version %2</source>
        <translation>%1，版本 %2</translation>
    </message>
    <message>
        <source>Lives</source>
        <translation>存续</translation>
    </message>
    <message>
        <source>the znode has another version by now</source>
        <translation>znode 此时已是另一个版本</translation>
    </message>
    <message>
        <source>there is no such znode</source>
        <translation>没有这样的 znode</translation>
    </message>
    <message>
        <source>the znode has children</source>
        <translation>该 znode 有子节点</translation>
    </message>
    <message>
        <source>an ephemeral znode cannot have children</source>
        <translation>临时节点不能有子节点</translation>
    </message>
    <message>
        <source>the session of this window expired</source>
        <translation>本窗口的会话已过期</translation>
    </message>
    <message>
        <source>data, once</source>
        <translation>数据，一次</translation>
    </message>
    <message>
        <source>existence, once</source>
        <translation>存在，一次</translation>
    </message>
    <message>
        <source>children, once</source>
        <translation>子节点，一次</translation>
    </message>
    <message>
        <source>data and children, for good</source>
        <translation>数据和子节点，持续</translation>
    </message>
    <message>
        <source>all below, for good</source>
        <translation>以下全部，持续</translation>
    </message>
    <message>
        <source>data, for good</source>
        <translation>数据，持续</translation>
    </message>
    <message>
        <source>children, for good</source>
        <translation>子节点，持续</translation>
    </message>
    <message>
        <source>deletions below, for good</source>
        <translation>以下的删除，持续</translation>
    </message>
    <message numerus="yes">
        <source>%n byte(s), version %1</source>
        <translation>
            <numerusform>%n 字节，版本 %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, changed %n time(s), last by %2</source>
        <translation>
            <numerusform>%1，变更 %n 次，最近一次由 %2</numerusform>
        </translation>
    </message>
    <message>
        <source>the ACL does not permit it to this client</source>
        <translation>ACL 不允许该客户端这样做</translation>
    </message>
    <message>
        <source>this client has no watch there</source>
        <translation>该客户端在那里没有监听</translation>
    </message>
    <message>
        <source>none</source>
        <comment>children</comment>
        <translation>无</translation>
    </message>
    <message>
        <source>it exists already</source>
        <translation>已经存在</translation>
    </message>
    <message>
        <source>until session %1 of %2 ends (ephemeral)</source>
        <translation>直到 %2 的会话 %1 结束（临时节点）</translation>
    </message>
    <message>
        <source>the ACL has an unknown scheme or an invalid identity</source>
        <translation>ACL 含有未知的方案或无效的身份</translation>
    </message>
    <message>
        <source>unknown</source>
        <comment>an ACL</comment>
        <translation>未知</translation>
    </message>
</context>
</TS>
