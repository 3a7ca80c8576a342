#include "engine/server/replica/statistics.h"

#include "engine/base/format.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::replica {

std::string MetricSummary::meanText() const {
    if (count == 0) return "0.0";

    // The engine uses no floating point, so the mean is computed as an integer with four extra digits.
    constexpr std::int64_t Scale = 10000;
    const std::int64_t scaledMean = (sum * Scale + count / 2) / count;
    std::string out = fmt::format("{}.{:04}", scaledMean / Scale, scaledMean % Scale);

    // Java prints no trailing zeros, except for one right after the point.
    while (out.ends_with('0') && !out.ends_with(".0"))
        out.pop_back();
    return out;
}

const char* operationName(std::int32_t opcode) {
    using enum codec::Opcode;
    // Frequent operations come first.
    static constexpr std::pair<codec::Opcode, const char*> Names[] = {
        {GetData, "GETD"},       {SetData, "SETD"},         {Ping, "PING"},         {Exists, "EXIS"},
        {Create, "CREA"},        {Create2, "CREA"},         {Delete, "DELE"},       {GetChildren, "GETC"},
        {GetChildren2, "GETC"},  {Multi, "MULT"},           {Sync, "SYNC"},         {CreateContainer, "CREA"},
        {CreateTtl, "CREA"},     {DeleteContainer, "DELE"}, {GetAcl, "GETA"},       {SetAcl, "SETA"},
        {Check, "CHEC"},         {MultiRead, "MLTR"},       {Reconfig, "RECO"},     {CheckWatches, "CHKW"},
        {RemoveWatches, "REMW"}, {SetWatches, "SETW"},      {SetWatches2, "STW2"},  {AddWatch, "ADDW"},
        {GetEphemerals, "GETE"}, {WhoAmI, "HOMI"},          {CloseSession, "CLOS"}, {GetAllChildrenNumber, "GETACN"}};

    for (const auto& [each, name] : Names)
        if (each == static_cast<codec::Opcode>(opcode)) return name;
    return NoOperationName;
}

void ServerStatistics::countReceived(ConnectionStatistics& connection, std::size_t bytes) {
    ++connection.packetsReceived;
    ++packetsReceived;
    bytesReceived += bytes;
}

void ServerStatistics::countSent(ConnectionStatistics& connection) {
    ++connection.packetsSent;
    ++packetsSent;
}

void ServerStatistics::countReply(ConnectionStatistics& connection, const char* operation, std::int32_t cxid, Zxid zxid,
                                  VirtualTime receivedAt, VirtualTime now, bool isUpdate) {
    connection.lastOperation = operation;
    if (cxid >= 0) connection.lastCxid = cxid;  // The client library's own requests, such as pings, have negative xids.
    connection.lastZxid = zxid;
    connection.lastResponseTimeMs = now.ms();

    const std::int64_t ms = (now - receivedAt).ms();
    connection.latencyMs.add(ms);
    latencyMs.add(ms);
    MetricSummary& latencyOfKind = isUpdate ? updateLatency : readLatency;
    latencyOfKind.add(ms);
}

}  // namespace qs::replica
