-- Takes a large key apart. As one RESTORE it would count twice against maxmemory, and the master and each replica would hold
-- several more copies for replication and the append-only file.
--
-- next_piece[TYPE](large, send) passes `send` the commands that add a piece of `large.key` to `large.partial`, and returns false
-- when none is left. It removes the piece from the key, or keeps its position in `large`.
local next_piece = {}
local piece_bytes, piece_words = 2 ^ 16, 500

-- From the end, so that the server allocates the string once.
function next_piece.string(large, send)
  local stop = large.offset or redis.call('strlen', large.key)
  large.offset = math.max(0, stop - piece_bytes)
  send({ 'setrange', large.partial, large.offset, redis.call('getrange', large.key, large.offset, stop - 1) })
  return large.offset > 0
end

-- `pop` returns the one or two words of an element.
local function send_elements(command, send, pop)
  local bytes = 0
  while bytes < piece_bytes and #command < piece_words do
    local first, second = pop()
    if not first then break end
    command[#command + 1] = first
    command[#command + 1] = second
    bytes = bytes + #first + #(second or '')
  end
  if #command > 2 then send(command) end
  return #command > 2
end

function next_piece.list(large, send)
  return send_elements({ 'rpush', large.partial }, send, function() return redis.call('lpop', large.key) end)
end

function next_piece.set(large, send)
  return send_elements({ 'sadd', large.partial }, send, function() return redis.call('spop', large.key) end)
end

function next_piece.zset(large, send)
  return send_elements({ 'zadd', large.partial }, send, function()
    local member, score = unpack(redis.call('zpopmin', large.key))
    return score, member
  end)
end

function next_piece.hash(large, send)
  local expiries = {}
  local found = send_elements({ 'hset', large.partial }, send, function()
    local field, value = unpack(redis.call('hrandfield', large.key, 1, 'withvalues'))
    if not field then return end
    if redis.REDIS_VERSION_NUM >= 0x070400 then expiries[field] = redis.call('hpexpiretime', large.key, 'fields', 1, field)[1] end
    redis.call('hdel', large.key, field)
    return field, value
  end)
  for field, expiry in pairs(expiries) do
    if expiry > 0 then send({ 'hpexpireat', large.partial, expiry, 'fields', 1, field }) end
  end
  return found
end

local function by_name(answer)
  local fields = {}
  for i = 1, #answer, 2 do fields[answer[i]] = answer[i + 1] end
  return fields
end

local function send_groups(large, send)
  for _, answer in ipairs(redis.call('xinfo', 'groups', large.key)) do
    local group = by_name(answer)
    send({ 'xgroup', 'create', large.partial, group.name, group['last-delivered-id'], 'mkstream',
      'entriesread', group['entries-read'] or -1 })
    for _, consumer in ipairs(redis.call('xinfo', 'consumers', large.key, group.name)) do
      send({ 'xgroup', 'createconsumer', large.partial, group.name, by_name(consumer).name })
    end
  end
  local stream = by_name(redis.call('xinfo', 'stream', large.key))
  send({ 'xsetid', large.partial, stream['last-generated-id'], 'entriesadded', stream['entries-added'],
    'maxdeletedid', stream['max-deleted-entry-id'] })
end

local function send_pending(large, send)
  for _, answer in ipairs(redis.call('xinfo', 'groups', large.key)) do
    local group = by_name(answer).name
    local pending = redis.call('xpending', large.key, group, '-', '+', piece_words)
    for _, entry in ipairs(pending) do
      local id, consumer, idle, deliveries = unpack(entry)
      send({ 'xclaim', large.partial, group, consumer, 0, id, 'idle', idle, 'retrycount', deliveries, 'force', 'justid' })
      redis.call('xack', large.key, group, id)
    end
    if #pending > 0 then return true end
  end
  return false
end

function next_piece.stream(large, send)
  if large.has_groups then return send_pending(large, send) end
  local entry = redis.call('xrange', large.key, large.after or '-', '+', 'count', 1)[1]
  if entry then
    local command = { 'xadd', large.partial, entry[1] }
    for _, word in ipairs(entry[2]) do command[#command + 1] = word end
    send(command)
    large.after = '(' .. entry[1]
  else
    send_groups(large, send)
    large.has_groups = true
  end
  return true
end
